//! The code behind the exported functions: decodes an input, calls the node, encodes its effects.

use std::rc::Rc;
use std::sync::OnceLock;

use crate::wire::{Call, Effect, Event, decode, encode};
use crate::{Context, Node};

static PANIC_MESSAGE: OnceLock<String> = OnceLock::new();

/// All state of a module.
pub struct Driver<N> {
    node: Option<N>,
    context: Context,
    /// The input, and then the output.
    buffer: Vec<u8>,
}

impl<N: Node> Default for Driver<N> {
    fn default() -> Self {
        std::panic::set_hook(Box::new(|info| {
            let message = info.payload_as_str().unwrap_or("panic");
            PANIC_MESSAGE.get_or_init(|| match info.location() {
                Some(at) => format!("{message} ({}:{})", at.file(), at.line()),
                None => message.to_owned(),
            });
        }));
        Driver { node: None, context: Context::new(N::descriptor()), buffer: Vec::new() }
    }
}

impl<N: Node> Driver<N> {
    /// The address at which the host writes an input of this length.
    pub fn input(&mut self, length: usize) -> *mut u8 {
        self.buffer.resize(length, 0);
        self.buffer.as_mut_ptr()
    }

    /// Handles that input, and returns the span of the output.
    pub fn step(&mut self) -> u64 {
        match decode(&self.buffer) {
            Call::Describe => self.buffer = encode(&*self.context.descriptor),
            Call::Step { rules, now_ms, event } => {
                (self.context.rules, self.context.now_ms) = (rules, now_ms);
                self.handle(event);
                self.buffer.clear();
                let buffer = std::mem::take(&mut self.buffer);
                self.buffer =
                    postcard::to_extend(&self.context.effects, buffer).unwrap_or_default();
                self.context.effects.clear();
            }
        }
        span(&self.buffer)
    }

    fn handle(&mut self, event: Event) {
        let context = &mut self.context;
        let descriptor = Rc::clone(&context.descriptor);
        match (event, &mut self.node) {
            (Event::Boot { me, nodes, settings, disk }, node) => {
                (context.me, context.nodes, context.settings) = (me, nodes, settings);
                let disk = disk.into_iter().map(|(key, bytes)| (key, bytes.into_vec()));
                *node = Some(N::boot(context, disk.collect()));
            }
            (_, None) => {}
            (Event::Message { from, kind, bytes }, Some(node)) => {
                node.on_message(
                    context,
                    from,
                    &descriptor.messages[usize::from(kind)].name,
                    &bytes,
                );
            }
            (Event::Timer(timer), Some(node)) => {
                node.on_timer(context, &descriptor.timers[usize::from(timer)].0);
            }
            (Event::Request(request), Some(node)) => node.on_request(context, request),
            (Event::Command(command, argument), Some(node)) => {
                node.on_command(context, &descriptor.commands[usize::from(command)].0, argument);
            }
        }
        let node = self.node.as_mut().expect("a boot comes first");
        node.after_step(context);
        context.effects.extend(node.digest().map(|digest| Effect::Digest(digest.to_le_bytes())));
    }
}

/// The span of the first panic's message; empty if there was none.
pub fn panic_message() -> u64 {
    PANIC_MESSAGE.get().map_or(0, |message| span(message.as_bytes()))
}

fn span(bytes: &[u8]) -> u64 {
    (bytes.as_ptr() as u64) << 32 | bytes.len() as u64
}
