//! Help, colour, verbosity, and the form of errors.

use std::process::Command;

use crate::common::command::{ends, playground};

#[test]
fn the_help_of_every_command_fits_a_terminal_and_has_examples() {
    let top = ends(0, &["-h"], None);
    let listed = top
        .lines()
        .skip_while(|line| *line != "Commands:")
        .skip(1)
        .take_while(|line| !line.is_empty());
    let commands: Vec<&str> = listed
        .filter_map(|line| line[2..].split(' ').next())
        .filter(|it| !["", "help"].contains(it))
        .collect();
    assert!(commands.len() >= 15, "{top}");
    for (command, flag) in commands.into_iter().flat_map(|it| [(it, "-h"), (it, "--help")]) {
        let help = ends(0, &[command, flag], None);
        assert_eq!(help.lines().find(|line| line.chars().count() > 80), None, "{command}");
        assert!(help.contains("\nExamples:\n"), "{command}");
        assert_eq!(help.contains("\nExit status:\n"), help.contains("--quiet"), "{command}");
        for group in help.split("\n\n") {
            assert!(
                group.lines().filter(|line| line.trim_start().starts_with('-')).count() <= 12,
                "{group}"
            );
        }
    }
}

#[test]
fn colour_follows_the_option_and_the_environment() {
    for (variable, option, is_coloured) in [
        ("UNRELATED", "auto", false),
        ("CLICOLOR_FORCE", "auto", true),
        ("CLICOLOR_FORCE", "never", false),
        ("NO_COLOR", "always", true),
        ("CLICOLOR_FORCE NO_COLOR", "auto", false),
    ] {
        for arguments in [
            ["run", "raft/leader-election"],
            ["run", "missing"],
            ["history", "tests/stored/files/stale.jsonl"],
        ] {
            let mut command = Command::new(env!("CARGO_BIN_EXE_consensus-playground"));
            command
                .env_remove("NO_COLOR")
                .env_remove("CLICOLOR_FORCE")
                .envs(variable.split(' ').map(|it| (it, "1")));
            let output = command.args(arguments).args(["--color", option]).output().unwrap();
            assert_eq!(
                [output.stdout, output.stderr].concat().contains(&0x1b),
                is_coloured,
                "{variable} {option} {arguments:?}"
            );
        }
    }
}

#[test]
fn statistics_need_verbose_but_the_count_of_states_does_not() {
    let search = ["explore", "raft", "--nodes=3", "--budget=timers=1"];
    let (plain, verbose) =
        (ends(0, &search, None), ends(0, &[&search[..], &["-v"]].concat(), None));
    assert!(plain.starts_with("exhausted: 53 distinct states, "), "{plain}");
    assert!(!plain.contains("fingerprint") && verbose.contains("fingerprint"));
    assert!(plain.contains("byzantine") && !plain.contains("liars"), "{plain}");
}

#[test]
fn an_error_in_a_file_shows_its_position_its_line_and_a_caret() {
    for (command, input, excerpt) in [
        ("run", "protocol raft\nnodes many\n", "-:2:7\n  |\n2 | nodes many\n  |       ^\n"),
        (
            "check",
            "> ```consensus\n> protocol raft\n> nodes many\n> ```\n",
            "-:3:9\n  |\n3 | > nodes many\n  |         ^\n",
        ),
        (
            "sweep",
            "def on_start():\n    x = \"领导\" + nope\n",
            "-:2:16\n  |\n2 |     x = \"领导\" + nope\n  |                  ^\n",
        ),
        ("link", "protocol raft\nrestart n1\n", "-:2:1\n  |\n2 | restart n1\n  | ^\n"),
    ] {
        let errors =
            String::from_utf8(playground(&[command, "-"], Some(input.as_bytes())).stderr).unwrap();
        assert!(errors.starts_with("error: ") && errors.contains(excerpt), "{command}: {errors}");
    }
}
