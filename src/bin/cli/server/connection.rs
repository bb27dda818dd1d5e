//! Connections that close after an idle timeout, so that abandoned connections do not lock other clients out.

use std::io::Result;
use std::net::SocketAddr;
use std::pin::Pin;
use std::time::Duration;

use axum::serve::Listener;
use tokio::net::{TcpListener, TcpStream};
use tokio_io_timeout::TimeoutStream;

/// A listener whose connections close when a read or a write has waited for `idle`. If the system cannot
/// accept another connection, it waits and tries again.
pub struct Patient {
    pub listener: TcpListener,
    pub idle: Duration,
}

impl Listener for Patient {
    type Io = Pin<Box<TimeoutStream<TcpStream>>>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, SocketAddr) {
        let (stream, address) = Listener::accept(&mut self.listener).await;
        let mut stream = TimeoutStream::new(stream);
        stream.set_read_timeout(Some(self.idle));
        stream.set_write_timeout(Some(self.idle));
        (Box::pin(stream), address)
    }

    fn local_addr(&self) -> Result<SocketAddr> {
        self.listener.local_addr()
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpStream;

    use axum::Router;
    use tokio::runtime::Builder;

    use super::*;

    /// An end that comes so long after it should is none.
    const TOO_LONG: Duration = Duration::from_secs(300);

    #[test]
    fn idle_connections_end_before_a_request_and_after_one() {
        let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
        let address = listener.local_addr().unwrap();
        let listener = Patient { listener, idle: Duration::from_millis(100) };
        let app = Router::new().fallback(async || "answer");
        // Sent before the server accepts them, so that a slow client does not count as idle.
        let sent = ["", "GET / HT", "GET / HTTP/1.1\r\nHost: a\r\n\r\n"].map(|request| {
            let mut stream = TcpStream::connect(address).unwrap();
            stream.set_read_timeout(Some(TOO_LONG)).unwrap();
            stream.write_all(request.as_bytes()).unwrap();
            (request, stream)
        });
        runtime.spawn(async move { axum::serve(listener, app).await });
        for (request, mut stream) in sent {
            let mut answer = String::new();
            let end = stream.read_to_string(&mut answer);
            assert!(end.is_ok(), "{request:?} keeps its connection: {end:?}");
            assert_eq!(answer.contains("answer"), request.ends_with('\n'), "{answer}");
        }
    }
}
