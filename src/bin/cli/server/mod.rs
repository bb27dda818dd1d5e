//! Serves the page on this machine. A browser does not load modules from `file://`, which is the
//! only reason that there is a server at all.

mod connection;
#[cfg(unix)]
pub mod live;
pub mod site;

use std::io::ErrorKind;
use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{Method, Response, header};
use tokio::net::TcpListener;

use self::connection::Patient;
use self::site::{HEADERS, Site, allows_gzip, policy};
use crate::{Diagnostic, Ending, report, say};

/// The longest time that a connection may be idle. `serve --help` states the same value.
const IDLE: Duration = Duration::from_secs(60);

/// Serves a site until the process is stopped, and prints the address of one of its pages.
///
/// Port 0 picks a free one. `open` also opens that page in the user's browser.
///
/// # Errors
/// The port is in use or may not be used; the message names it and says what to do.
pub fn serve(site: Site, port: u16, page: &str, open: bool) -> Result<Ending, Diagnostic> {
    tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
        .context("could not start the server")
        .and_then(|runtime| runtime.block_on(listen(site, port, page, open)))
        .map_err(|error| format!("{error:#}"))?;
    Ok(Ending::Done)
}

async fn listen(site: Site, port: u16, page: &str, open: bool) -> Result<()> {
    let listener = match TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await {
        Ok(listener) => listener,
        Err(error) if error.kind() == ErrorKind::AddrInUse => bail!(
            "port {port} is in use, perhaps by another playground; choose another with `--port`, \
             or let `--port 0` pick one"
        ),
        Err(error) => {
            return Err(error).with_context(|| {
                format!("could not listen on port {port}; choose another with `--port`")
            });
        }
    };
    let port = listener.local_addr().context("the listener has no address")?.port();
    let address = format!("http://127.0.0.1:{port}/{page}");
    say!("Consensus Playground is at {address} (Ctrl-C stops it)");
    if open && let Err(error) = open::that_detached(&address) {
        report::warning(&format!(
            "no browser could be opened ({error}); open the address yourself"
        ));
    }
    // The site lives as long as the process, so leaking it lets its files be sent without being copied.
    let site: &'static Site = Box::leak(Box::new(site));
    if let Some(checkout) = site.checkout() {
        say!("Its files are read from {}", checkout.display());
    }
    let app = Router::new().fallback(answer).with_state(site);
    axum::serve(Patient { listener, idle: IDLE }, app).await.context("the server stopped")
}

async fn answer(State(site): State<&'static Site>, request: Request) -> Response<Body> {
    file(site, &request)
}

/// A file of the site, as an answer to a request.
pub fn file(site: &'static Site, request: &Request) -> Response<Body> {
    let may_read = matches!(*request.method(), Method::GET | Method::HEAD);
    let accepts_gzip = request
        .headers()
        .get_all(header::ACCEPT_ENCODING)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .any(allows_gzip);
    let answer = site.answer(may_read, request.uri().path(), accepts_gzip);
    let mut response =
        Response::builder().status(answer.status).header(header::CONTENT_TYPE, answer.media_type);
    for (field, value) in HEADERS {
        response = response.header(field, value);
    }
    response = response.header(header::CONTENT_SECURITY_POLICY, policy(request.uri().path()));
    if answer.is_gzip {
        response = response.header(header::CONTENT_ENCODING, "gzip");
    }
    if answer.status == 405 {
        response = response.header(header::ALLOW, "GET, HEAD");
    }
    if answer.status == 302 {
        let (path, query) = (request.uri().path(), request.uri().query());
        let query = query.map(|query| format!("?{query}")).unwrap_or_default();
        response = response.header(header::LOCATION, format!("{path}/{query}"));
    }
    if answer.status == 200 {
        let tag = format!("\"{:x}-{:08x}\"", answer.body.len(), crc32fast::hash(&answer.body));
        let known = request.headers().get_all(header::IF_NONE_MATCH);
        let mut known = known.iter().filter_map(|value| value.to_str().ok());
        response = response.header(header::ETAG, &tag);
        if known.any(|tags| tags == "*" || tags.contains(&tag)) {
            return response.status(304).body(Body::empty()).unwrap_or_default();
        }
    }
    // All parts are ours or come from a valid address, so building the response cannot fail.
    response.body(Body::from(answer.body)).unwrap_or_default()
}
