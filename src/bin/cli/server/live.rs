//! The server of `nodes --live`: it sends the events of a run to a page, and receives the page's control
//! commands (orders).
//!
//! It listens on localhost, and requires the token from the page's address. No request can name a program.

use std::net::Ipv4Addr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::http::{HeaderMap, Method, Response, StatusCode, header};
use programs::host::{Asked, Deed, Order};
use tokio::net::TcpListener;
use tokio::runtime::Runtime;
use tokio::sync::{oneshot, watch};
use tokio::time::{sleep, timeout};

use super::file;
use super::site::Site;

/// The header in which the page sends its token.
const TOKEN: &str = "x-playground-token";

/// A long poll returns after this time, even without events.
const POLL_TIMEOUT: Duration = Duration::from_secs(20);

/// The run ends when its page has been closed for this long. Reloading the page takes less time.
const CLOSED_TIMEOUT: Duration = Duration::from_secs(15);

/// The time that a page gets to fetch the last lines.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(3);

/// The maximum size of a response with events, in bytes. The rest is sent in the next response.
const ANSWER_BYTES_MAX: usize = 4 << 20;

/// The maximum size in bytes of a control command from the page, which may contain a message.
const ORDER_BYTES_MAX: usize = 5 << 20;

/// The server that connects a live run to the page that shows it.
pub struct Live {
    shared: Arc<Shared>,
    orders: Receiver<Asked>,
    address: String,
    runtime: Runtime,
}

/// The state that the run shares with the request handlers.
struct Shared {
    site: &'static Site,
    /// The accepted values of the header `Host`.
    hosts: [String; 2],
    token: String,
    lines: Mutex<Vec<String>>,
    /// The number of lines of the recording so far.
    count: watch::Sender<usize>,
    /// The number of lines that the page has fetched.
    read: AtomicUsize,
    orders: Sender<Asked>,
    /// The number of open long polls, and the time of the latest.
    present: Mutex<(usize, Option<Instant>)>,
}

/// Ignores poisoning: a panic in one request must not end the run.
fn locked<T>(lock: &Mutex<T>) -> MutexGuard<'_, T> {
    lock.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Live {
    /// Serves the page on a free port, and optionally opens it in the browser.
    pub fn open(opens: bool) -> Result<Self, String> {
        let cannot = |what: &str, error: &dyn std::fmt::Display| format!("{what}: {error}");
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build()
            .map_err(|error| cannot("could not start the page's server", &error))?;
        let mut secret = [0; 16];
        getrandom::fill(&mut secret)
            .map_err(|error| cannot("the system has no random numbers", &error))?;
        let token: String = secret.iter().map(|byte| format!("{byte:02x}")).collect();
        let listener = runtime
            .block_on(TcpListener::bind((Ipv4Addr::LOCALHOST, 0)))
            .map_err(|error| cannot("could not listen on 127.0.0.1", &error))?;
        let port = listener.local_addr().map_err(|error| cannot("no port", &error))?.port();
        let address = format!("http://127.0.0.1:{port}/programs.html#live={token}");
        let (sender, orders) = channel();
        let shared = Arc::new(Shared {
            site: Box::leak(Box::new(Site::new())),
            hosts: [format!("127.0.0.1:{port}"), format!("localhost:{port}")],
            token,
            lines: Mutex::default(),
            count: watch::Sender::new(0),
            read: AtomicUsize::new(0),
            orders: sender,
            present: Mutex::default(),
        });
        let app = Router::new().fallback(answer).with_state(Arc::clone(&shared));
        runtime.spawn(async move { axum::serve(listener, app).await });
        runtime.spawn(end_when_closed(Arc::clone(&shared)));
        if opens && let Err(error) = open::that_detached(&address) {
            crate::report::warning(&format!(
                "no browser could be opened ({error}); open the address yourself"
            ));
        }
        Ok(Live { shared, orders, address, runtime })
    }

    /// The address of the page, with its token.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The channel that receives the page's control commands.
    pub fn orders(&self) -> &Receiver<Asked> {
        &self.orders
    }

    /// Sends the page a line of the recording.
    pub fn show(&self, line: String) {
        let mut lines = locked(&self.shared.lines);
        lines.push(line);
        self.shared.count.send_replace(lines.len());
    }

    /// Ends the page's server, once the page knows how the run ended.
    pub fn close(self) {
        let begun = Instant::now();
        let count = locked(&self.shared.lines).len();
        while locked(&self.shared.present).1.is_some()
            && self.shared.read.load(Ordering::Relaxed) < count
            && begun.elapsed() < DRAIN_TIMEOUT
        {
            std::thread::sleep(Duration::from_millis(20));
        }
        // Give the response with the last lines time to be sent.
        self.runtime.shutdown_timeout(Duration::from_millis(100));
    }
}

/// Ends the run when its page is closed: nobody would see what the programs do.
async fn end_when_closed(shared: Arc<Shared>) {
    loop {
        sleep(Duration::from_secs(1)).await;
        let (pages, last) = *locked(&shared.present);
        if pages == 0 && last.is_some_and(|last| last.elapsed() > CLOSED_TIMEOUT) {
            let order = Order::new(Deed::End);
            // Sending fails only if the run has already ended.
            let _ = shared.orders.send(Asked { order, answer: Box::new(|_| {}) });
            return;
        }
    }
}

fn plain(status: StatusCode, text: impl Into<Body>) -> Response<Body> {
    let response = Response::builder()
        .status(status)
        .header(header::CONTENT_TYPE, "text/plain; charset=utf-8")
        .header(header::CACHE_CONTROL, "no-store")
        .header("X-Content-Type-Options", "nosniff");
    // All parts are constants of ours, so building the response cannot fail.
    response.body(text.into()).unwrap_or_default()
}

async fn answer(State(shared): State<Arc<Shared>>, request: Request) -> Response<Body> {
    let Some(path) = request.uri().path().strip_prefix("/live/") else {
        return file(shared.site, &request);
    };
    if !shared.is_authorised(request.headers()) {
        return plain(
            StatusCode::FORBIDDEN,
            "Only the page that the command opened is answered.\n",
        );
    }
    let from = path.strip_prefix("events/").and_then(|from| from.parse().ok());
    match (request.method(), from) {
        (&Method::GET, Some(from)) => shared.events(from).await,
        (&Method::POST, None) if path == "orders" => {
            shared.forward_order(request.into_body()).await
        }
        _ => plain(StatusCode::NOT_FOUND, "There is no such thing.\n"),
    }
}

/// A guard that counts a long poll as open until its request is dropped.
struct Presence<'a>(&'a Shared);

impl<'a> Presence<'a> {
    fn new(shared: &'a Shared) -> Self {
        let mut present = locked(&shared.present);
        *present = (present.0 + 1, Some(Instant::now()));
        Presence(shared)
    }
}

impl Drop for Presence<'_> {
    fn drop(&mut self) {
        let mut present = locked(&self.0.present);
        *present = (present.0.saturating_sub(1), Some(Instant::now()));
    }
}

impl Shared {
    /// True if a request comes from the page that the command opened, and not from another page in the
    /// browser.
    fn is_authorised(&self, headers: &HeaderMap) -> bool {
        let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
        let host = text("host").unwrap_or_default();
        let is_own = text("origin").is_none_or(|origin| origin == format!("http://{host}"));
        self.hosts.iter().any(|known| known == host) && is_own && text(TOKEN) == Some(&self.token)
    }

    /// Responds with the lines of the recording from index `from` on, waiting until there are any (a long
    /// poll).
    async fn events(&self, from: usize) -> Response<Body> {
        let _presence = Presence::new(self);
        self.read.fetch_max(from, Ordering::Relaxed);
        let mut count = self.count.subscribe();
        // After an empty response the page polls again.
        let _ = timeout(POLL_TIMEOUT, count.wait_for(|count| *count > from)).await;
        let lines = locked(&self.lines);
        let mut text = String::new();
        for line in lines.get(from..).unwrap_or_default() {
            if text.len() + line.len() > ANSWER_BYTES_MAX && !text.is_empty() {
                break;
            }
            text += line;
            text.push('\n');
        }
        plain(StatusCode::OK, text)
    }

    /// Passes a control command from the page to the run, and responds with the result.
    async fn forward_order(&self, body: Body) -> Response<Body> {
        let Ok(bytes) = to_bytes(body, ORDER_BYTES_MAX).await else {
            return plain(StatusCode::PAYLOAD_TOO_LARGE, "An order has at most 5 MB.\n");
        };
        let order: Order = match serde_json::from_slice(&bytes) {
            Ok(order) => order,
            Err(error) => {
                let what = format!("expected an order such as {{\"do\": \"hold\"}}: {error}");
                return plain(StatusCode::BAD_REQUEST, what);
            }
        };
        let (sender, answer) = oneshot::channel();
        // The page may be closed when the answer comes.
        let reply = |result| drop(sender.send(result));
        // If the run has ended, the failed send drops the reply channel, which ends the wait below.
        let _ = self.orders.send(Asked { order, answer: Box::new(reply) });
        match answer.await {
            Ok(Ok(())) => plain(StatusCode::OK, ""),
            Ok(Err(why)) => plain(StatusCode::BAD_REQUEST, why),
            Err(_) => plain(StatusCode::GONE, "the run has ended"),
        }
    }
}
