//! The binary serves the files of the checkout that it was built from.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Command, Stdio};

fn get(host: &str, path: &str) -> std::io::Result<Vec<u8>> {
    let (mut stream, mut answer) = (TcpStream::connect(host)?, Vec::new());
    write!(stream, "GET /{path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")?;
    stream.read_to_end(&mut answer)?;
    Ok(answer)
}

#[test]
fn every_page_and_folder_is_built_in() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_consensus-playground"));
    let mut server = command.args(["--port", "0"]).stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(server.stdout.take().unwrap()).lines();
    let greeting = lines.next().unwrap().unwrap();
    let host = greeting.split('/').nth(2).unwrap_or_default();
    let files = [
        "index.html",
        "compare.html",
        "consistency.html",
        "programs.html",
        "embed/index.html",
        "www/main.js",
        "words/zh/common.json",
        "pkg/page/main.js",
        "pkg/manual/index.html",
    ];
    let answers = files.map(|file| (file, get(host, file.trim_start_matches("www/"))));
    server.kill().unwrap();
    server.wait().unwrap();
    for (file, answer) in answers {
        assert!(answer.unwrap().ends_with(&std::fs::read(file).unwrap()), "{file}");
    }
}
