//! Connections that report their loss by name. Timely itself panics in every thread, and names no process.

use std::io::{self, ErrorKind, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use timely::communication::allocator::zero_copy::stream::Stream;

use crate::End;

/// The longest wait for another process: to start, or to send anything. A host without power closes nothing.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(120);

/// The receiver of failures from all threads of a process.
pub(crate) struct Monitor {
    ended: Box<dyn Fn(End) + Send + Sync>,
    expects_closing: AtomicBool,
}

impl Monitor {
    pub fn new(ended: Box<dyn Fn(End) + Send + Sync>) -> Self {
        Monitor { ended, expects_closing: AtomicBool::new(false) }
    }

    pub(crate) fn expect_closing(&self) {
        self.expects_closing.store(true, Ordering::SeqCst);
    }

    pub fn report(&self, end: End) {
        (self.ended)(end);
    }

    /// Reports a failure and holds the thread: if it ended, the others would fail too and hide the cause.
    pub fn fail(&self, end: End) -> ! {
        self.report(end);
        loop {
            thread::park();
        }
    }
}

/// The connection to another process.
pub(crate) struct Link {
    pub socket: TcpStream,
    pub name: String,
    pub monitor: Arc<Monitor>,
}

impl Link {
    fn transfer(&self, mut call: impl FnMut(&TcpStream) -> io::Result<usize>) -> usize {
        let why = loop {
            match call(&self.socket) {
                Ok(0) if !self.monitor.expects_closing.load(Ordering::SeqCst) => {
                    break "it closed the connection".to_owned();
                }
                Ok(bytes) => return bytes,
                Err(error) => match error.kind() {
                    // Ctrl-C interrupts a read that has a timeout.
                    ErrorKind::Interrupted => {}
                    ErrorKind::WouldBlock | ErrorKind::TimedOut => {
                        break format!("it was silent for {} s", TIMEOUT.as_secs());
                    }
                    _ => break error.to_string(),
                },
            }
        };
        self.monitor.fail(End::Disconnected(format!("{} was lost: {why}", self.name)))
    }
}

impl Read for Link {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        Ok(self.transfer(|mut socket| socket.read(buffer)))
    }
}

impl Write for Link {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        Ok(self.transfer(|mut socket| socket.write(bytes)))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.socket.flush()
    }
}

impl Stream for Link {
    fn try_clone(&self) -> io::Result<Self> {
        let (name, monitor) = (self.name.clone(), Arc::clone(&self.monitor));
        Ok(Link { socket: self.socket.try_clone()?, name, monitor })
    }

    fn set_nonblocking(&self, nonblocking: bool) -> io::Result<()> {
        self.socket.set_nonblocking(nonblocking)
    }

    fn shutdown(&self, how: Shutdown) -> io::Result<()> {
        self.socket.shutdown(how)
    }
}
