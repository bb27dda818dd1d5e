//! Tests that draw synthetic runs and inspect the resulting SVG markup or diagram data.

use super::canvas::Rect;
use super::*;
use crate::why::report::{Distance, Event, Jump, Message, MissingRule, Share};
use crate::why::{Analysis, Options};

/// A synthetic run in which a message goes round the nodes. Every third step is outside the causal past, and
/// the chance of failure rises twice in the middle.
fn sample(length: u32, nodes: usize, text: &str) -> (RunReport, Events) {
    let lane = |step: u32| step as usize % nodes;
    let event = |step| Event {
        lane: Some(lane(step)),
        label: text.into(),
        is_cause: step % 3 != 0,
        is_fault: step % 17 == 0,
        is_stopped: step % 17 == 0,
        ..Event::default()
    };
    let message = |step| Message {
        from: lane(step - 1),
        to: lane(step),
        sent: step - 1,
        ended: Some(step),
        text: format!("{text}?").into(),
        ..Message::default()
    };
    let events = Events {
        lanes: (1..=nodes).map(|node| format!("n{node}")).collect(),
        nodes,
        steps: (1..=length).map(event).collect(),
        messages: (1..=length).map(message).collect(),
        roles: Vec::new(),
    };
    let middle = length / 2;
    let shares = [(0, 0), (middle, 50), (middle + 1, 100), (length, 100)];
    let jump = |step, after| Jump {
        step,
        before: after - 50,
        after,
        text: format!("jump{after} {text}").into(),
    };
    let run = RunReport {
        length,
        summary: text.into(),
        sample: text.into(),
        fault_model: text.into(),
        curve: shares.map(|(step, failed)| Share { step, futures: 100, failed }).to_vec(),
        jumps: vec![jump(middle, 50), jump(middle + 1, 100)],
        suspect: middle,
        no_escape_from: Some(middle + 1),
        missing_rules: vec![MissingRule { step: middle, rule: "r".into(), text: text.into() }],
        ..RunReport::default()
    };
    (run, events)
}

fn attribute<'a>(element: &'a str, name: &str) -> &'a str {
    element.split(&format!(" {name}=\"")).nth(1).map_or("", |rest| rest.split('"').next().unwrap())
}

fn text_box(element: &str) -> Rect {
    let tag = element.split('>').next().unwrap();
    let number = |name| attribute(tag, name).parse::<i32>().unwrap();
    let text: String = element.split('<').filter_map(|it| Some(it.split_once('>')?.1)).collect();
    let font = Font { size: number("font-size"), is_bold: tag.contains("weight"), colour: INK };
    let anchor =
        ["start", "middle", "end"].iter().position(|it| *it == attribute(tag, "text-anchor"));
    let width = font.width(&text);
    let x = number("x") - width * anchor.unwrap() as i32 / 2;
    Rect { x, y: number("y") - font.size, width, height: font.size + 2 }
}

#[test]
fn texts_stay_inside_and_apart_and_every_jump_is_named() {
    for (length, nodes) in [(0, 1), (1, 1), (16, 3), (90, 5), (400, 9), (5000, 40)] {
        for text in ["accepts 13", "节点接受了提案，并且回复了提议者", &"W".repeat(300)]
        {
            let (run, events) = sample(length, nodes, text);
            let markup = svg(&run, &events, &ToString::to_string);
            assert!(markup.contains("jump50") && markup.contains("jump100"));
            let texts = markup.lines().filter(|line| line.starts_with("<text"));
            let boxes: Vec<_> = texts.map(|line| (text_box(line), line)).collect();
            for (index, (rect, line)) in boxes.iter().enumerate() {
                assert!(rect.x >= 0 && rect.x + rect.width <= WIDTH, "{line}");
                let other = boxes[..index].iter().find(|other| other.0.overlaps(*rect));
                assert!(other.is_none(), "{length} steps: {line} and {other:?}");
            }
        }
    }
}

#[test]
fn user_text_is_escaped() {
    let (run, mut events) = sample(8, 2, "<b>&\u{1}");
    events.lanes[0] = "<b>".to_owned();
    let markup = svg(&run, &events, &ToString::to_string);
    assert!(
        markup.contains("&lt;b&gt;&amp;␣") && !markup.contains("<b>") && !markup.contains('\u{1}')
    );
}

#[test]
fn only_the_causal_past_is_in_ink() {
    let (run, events) = sample(8, 3, "x");
    let markup = svg(&run, &events, &ToString::to_string);
    let [grey, ink] = [canvas::GREY.0, INK.0];
    let mut dots: Vec<(i32, bool)> = (markup.lines())
        .filter(|line| [grey, ink].contains(&attribute(line, "fill")))
        .filter_map(|dot| {
            Some((attribute(dot, "cx").parse().ok()?, attribute(dot, "fill") == grey))
        })
        .collect();
    dots.sort_unstable();
    let grey_steps = (1..).zip(&dots).filter(|(_, dot)| dot.1).map(|(step, _)| step);
    assert_eq!((dots.len(), Vec::from_iter(grey_steps)), (8, vec![3, 6]));
    let arrows = markup.lines().filter(|line| attribute(line, "d").contains('Q'));
    assert_eq!(arrows.filter(|line| line.contains(grey)).count(), 2);
}

#[test]
fn a_long_run_makes_a_small_picture() {
    let (run, events) = sample(100_000, 9, "appends");
    let markup = svg(&run, &events, &ToString::to_string);
    assert!(markup.len() < 120_000, "{} bytes", markup.len());
}

#[test]
fn an_upper_bound_is_not_drawn_as_an_exact_distance() {
    let (mut run, events) = sample(40, 3, "x");
    run.is_rare = true;
    run.distances = [(2, 33, false), (12, 27, true)]
        .map(|(step, steps, is_exact)| Distance { step, steps, is_exact })
        .to_vec();
    let markup = svg(&run, &events, &ToString::to_string);
    assert!(markup.contains("almost never") && markup.contains(">≤33<") && markup.contains(">27<"));
}

#[test]
fn the_diagram_of_a_long_run_is_small_and_keeps_its_decisive_steps() {
    let (run, events) = sample(100_000, 9, "appends");
    let diagram = diagram::WhyDiagram::new(&run, &events, &[], 1000, &ToString::to_string);
    assert!(diagram.events.len() < 100 && diagram.ticks.len() <= 9 * 251 * 2);
    assert!(diagram.lanes.iter().all(|lane| lane.stops.len() <= 251));
    let at = |step| diagram.events.iter().find(|event| event.step == step).unwrap().at;
    assert!(at(50_001) - at(50_000) >= 10);
}

#[test]
fn the_diagram_has_the_causal_past_the_ballots_and_the_step_of_the_rule() {
    let text = crate::scenario::presets::find("paxos/late-accept-without-the-rule").unwrap().text;
    let scenario = crate::scenario::text::parse(text).unwrap();
    let mut analysis = Analysis::new(&scenario, None, Options { futures: 1, seed: 1 }).unwrap();
    analysis.advance(u64::MAX);
    let (run, epochs) = (&analysis.report().runs[0], analysis.epochs(0));
    let diagram =
        diagram::WhyDiagram::new(run, analysis.events(0), &epochs, 1000, &ToString::to_string);
    assert_eq!(
        Vec::from_iter(diagram.events.iter().map(|it| it.step)),
        [2, 3, 4, 9, 10, 11, 12, 16]
    );
    assert_eq!(Vec::from_iter(diagram.lanes[1].epochs.iter().map(|it| it.2)), [11, 13]);
    assert_eq!(diagram.decisive_step, Some(16));
}
