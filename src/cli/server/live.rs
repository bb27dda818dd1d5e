//! The page of a run of people's own programs: it is told what happens, and says what shall.
//!
//! It is answered on this machine alone, and only to the page that the command opened, which has a token in
//! its address. No request can name a program.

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

/// A question for news is answered after so long, news or not.
const PATIENCE: Duration = Duration::from_secs(20);

/// The run ends when its page has been closed for so long; a reload is quicker.
const GONE: Duration = Duration::from_secs(15);

/// The last lines wait so long for a page that reads them.
const LAST_WORDS: Duration = Duration::from_secs(3);

/// The most bytes of an answer: more come with the next.
const ANSWER_BYTES_MAX: usize = 4 << 20;

/// The most bytes of an order, which may hold a message.
const ORDER_BYTES_MAX: usize = 5 << 20;

/// A page, and the run that it shows.
pub struct Live {
    desk: Arc<Desk>,
    orders: Receiver<Asked>,
    address: String,
    runtime: Runtime,
}

/// All that requests need.
struct Desk {
    site: &'static Site,
    /// The names under which the page may be asked for.
    hosts: [String; 2],
    token: String,
    lines: Mutex<Vec<String>>,
    /// The number of lines.
    count: watch::Sender<usize>,
    /// The number of those that the page has.
    read: AtomicUsize,
    orders: Sender<Asked>,
    /// The number of pages that wait for news, and when one last did.
    present: Mutex<(usize, Option<Instant>)>,
}

/// Takes what a lock guards, whatever became of others who held it.
fn held<T>(lock: &Mutex<T>) -> MutexGuard<'_, T> {
    lock.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Live {
    /// Serves the page on a free port, and opens it in the browser if that is wished.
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
        let desk = Arc::new(Desk {
            site: Box::leak(Box::new(Site::new())),
            hosts: [format!("127.0.0.1:{port}"), format!("localhost:{port}")],
            token,
            lines: Mutex::default(),
            count: watch::Sender::new(0),
            read: AtomicUsize::new(0),
            orders: sender,
            present: Mutex::default(),
        });
        let app = Router::new().fallback(answer).with_state(Arc::clone(&desk));
        runtime.spawn(async move { axum::serve(listener, app).await });
        runtime.spawn(end_when_alone(Arc::clone(&desk)));
        if opens && let Err(error) = open::that_detached(&address) {
            crate::cli::output::complain(&format!(
                "No browser could be opened ({error}): open the address yourself."
            ));
        }
        Ok(Live { desk, orders, address, runtime })
    }

    /// The address of the page, with its token.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The wishes of the page.
    pub fn orders(&self) -> &Receiver<Asked> {
        &self.orders
    }

    /// Tells the page a line of the recording.
    pub fn show(&self, line: String) {
        let mut lines = held(&self.desk.lines);
        lines.push(line);
        self.desk.count.send_replace(lines.len());
    }

    /// Ends the page's server, once the page knows how the run ended.
    pub fn close(self) {
        let begun = Instant::now();
        let count = held(&self.desk.lines).len();
        while held(&self.desk.present).1.is_some()
            && self.desk.read.load(Ordering::Relaxed) < count
            && begun.elapsed() < LAST_WORDS
        {
            std::thread::sleep(Duration::from_millis(20));
        }
        // The answer with the last lines is on its way.
        self.runtime.shutdown_timeout(Duration::from_millis(100));
    }
}

/// Ends the run when its page is closed: nobody would see what the programs do.
async fn end_when_alone(desk: Arc<Desk>) {
    loop {
        sleep(Duration::from_secs(1)).await;
        let (pages, last) = *held(&desk.present);
        if pages == 0 && last.is_some_and(|last| last.elapsed() > GONE) {
            let order = Order::new(Deed::End);
            // Nobody takes orders when the run is over.
            let _ = desk.orders.send(Asked { order, answer: Box::new(|_| {}) });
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

async fn answer(State(desk): State<Arc<Desk>>, request: Request) -> Response<Body> {
    let Some(path) = request.uri().path().strip_prefix("/live/") else {
        return file(desk.site, &request);
    };
    if !desk.knows(request.headers()) {
        return plain(
            StatusCode::FORBIDDEN,
            "Only the page that the command opened is answered.\n",
        );
    }
    let from = path.strip_prefix("events/").and_then(|from| from.parse().ok());
    match (request.method(), from) {
        (&Method::GET, Some(from)) => desk.news(from).await,
        (&Method::POST, None) if path == "orders" => desk.obey(request.into_body()).await,
        _ => plain(StatusCode::NOT_FOUND, "There is no such thing.\n"),
    }
}

/// A page that waits for news; it is gone when its request is.
struct Presence<'a>(&'a Desk);

impl<'a> Presence<'a> {
    fn new(desk: &'a Desk) -> Self {
        let mut present = held(&desk.present);
        *present = (present.0 + 1, Some(Instant::now()));
        Presence(desk)
    }
}

impl Drop for Presence<'_> {
    fn drop(&mut self) {
        let mut present = held(&self.0.present);
        *present = (present.0.saturating_sub(1), Some(Instant::now()));
    }
}

impl Desk {
    /// True if a request comes from the page that the command opened, and from no other in the browser.
    fn knows(&self, headers: &HeaderMap) -> bool {
        let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
        let host = text("host").unwrap_or_default();
        let is_own = text("origin").is_none_or(|origin| origin == format!("http://{host}"));
        self.hosts.iter().any(|known| known == host) && is_own && text(TOKEN) == Some(&self.token)
    }

    /// The lines from this one on, as soon as there are any.
    async fn news(&self, from: usize) -> Response<Body> {
        let _presence = Presence::new(self);
        self.read.fetch_max(from, Ordering::Relaxed);
        let mut count = self.count.subscribe();
        // Nothing new is an answer, too: the page asks again.
        let _ = timeout(PATIENCE, count.wait_for(|count| *count > from)).await;
        let lines = held(&self.lines);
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

    /// Hands an order to the run, and tells what became of it.
    async fn obey(&self, body: Body) -> Response<Body> {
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
        // Whoever asked may be gone when the answer comes.
        let tell = |said| drop(sender.send(said));
        // An order that nobody takes drops its sender, and so answers itself.
        let _ = self.orders.send(Asked { order, answer: Box::new(tell) });
        match answer.await {
            Ok(Ok(())) => plain(StatusCode::OK, ""),
            Ok(Err(why)) => plain(StatusCode::BAD_REQUEST, why),
            Err(_) => plain(StatusCode::GONE, "the run has ended"),
        }
    }
}
