//! The binary serves the files of the checkout that it was built from.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

fn get(host: &str, path: &str, fields: &str) -> std::io::Result<Vec<u8>> {
    let (mut stream, mut answer) = (TcpStream::connect(host)?, Vec::new());
    write!(stream, "GET /{path} HTTP/1.1\r\nHost: {host}\r\n{fields}Connection: close\r\n\r\n")?;
    stream.read_to_end(&mut answer)?;
    Ok(answer)
}

/// A server that ends when it is dropped, and its host.
struct Server(Child, String);

impl Server {
    fn start() -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_consensus-playground"));
        let mut child = command.args(["--port", "0"]).stdout(Stdio::piped()).spawn().unwrap();
        let greeting =
            BufReader::new(child.stdout.as_mut().unwrap()).lines().next().unwrap().unwrap();
        let host = greeting.split('/').nth(2).unwrap_or_default().to_owned();
        Server(child, host)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn a_folder_is_redirected_and_a_known_file_is_not_sent_again() {
    let server = Server::start();
    let text = |path, fields: &str| {
        String::from_utf8_lossy(&get(&server.1, path, fields).unwrap()).into_owned()
    };
    let moved = text("pkg/manual?search=a", "");
    assert!(
        moved.starts_with("HTTP/1.1 302") && moved.contains("location: /pkg/manual/?search=a\r")
    );
    let module = "pkg/part_qr.wasm";
    let whole = text(module, "");
    let tag = whole.lines().find_map(|line| line.strip_prefix("etag: ")).unwrap();
    let known = format!("If-None-Match: \"other\", W/{tag}\r\n");
    let unchanged = text(module, &known);
    assert!(
        unchanged.starts_with("HTTP/1.1 304") && unchanged.ends_with("\r\n\r\n"),
        "{unchanged}"
    );
    assert!(text("pkg/part_play.wasm", &known).starts_with("HTTP/1.1 200"));
}

#[test]
fn every_page_and_folder_is_built_in() {
    let server = Server::start();
    let files = [
        "index.html",
        "compare.html",
        "consistency.html",
        "programs.html",
        "embed/index.html",
        "www/main.js",
        "pkg/words/zh/common.json",
        "pkg/page/main.js",
        "pkg/manual/index.html",
    ];
    for file in files {
        let answer = get(&server.1, file.trim_start_matches("www/"), "").unwrap();
        assert!(answer.ends_with(&std::fs::read(file).unwrap()), "{file}");
    }
}
