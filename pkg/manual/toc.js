// Populate the sidebar
//
// This is a script, and not included directly in the page, to control the total size of the book.
// The TOC contains an entry for each page, so if each page includes a copy of the TOC,
// the total size of the page becomes O(n**2).
class MDBookSidebarScrollbox extends HTMLElement {
    constructor() {
        super();
    }
    connectedCallback() {
        this.innerHTML = '<ol class="chapter"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="index.html">Introduction</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="installing.html">Installing</a></span></li><li class="chapter-item "><li class="part-title">Tutorials</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="tutorials/break-raft.html">Break Raft</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="tutorials/design.html">Write a design and find its bug</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="tutorials/course-notes.html">Course notes and grading</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="tutorials/maelstrom.html">Test your Maelstrom node</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="tutorials/database.html">Check your database</a></span></li><li class="chapter-item "><li class="part-title">Guides: play and choose</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="page.html">The page</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="stepping.html">Stepping through the code</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="why.html">Why did it break?</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="compare.html">Comparing two protocols</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="designs.html">Which design survives what?</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="sites.html">Data centres and their failures</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="byzantine-nodes.html">Byzantine nodes</a></span></li><li class="chapter-item "><li class="part-title">Guides: check your work</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="transactions.html">Your own SQL</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="writing-protocols.html">Writing a protocol</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="exploring.html">Exploring</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="sweeping.html">Sweeping</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="programs.html">Your own programs as nodes</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="modules.html">Your own library as a node</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="histories.html">Checking recorded histories</a></span></li><li class="chapter-item "><li class="part-title">Guides: share and teach</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="sharing.html">Sharing a run</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="embedding.html">Embedding</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="hosts.html">Slides, notebooks, papers and READMEs</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="render.html">Pictures for documents</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="talks.html">From clicks to a talk</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="tasks.html">Giving a task</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="examples/index.html">Examples</a></span></li><li class="chapter-item "><li class="part-title">Data consistency</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="consistency.html">In one chapter</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="consistency.zh.html">数据一致性（中文）</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/sql-isolation.html">Transaction isolation</a></span></li><li class="chapter-item "><li class="part-title">Protocols</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols.html">Built-in protocols</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/raft.html">Raft</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/paxos.html">Paxos</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/multi-paxos.html">Multi-Paxos</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/primary-backup.html">Primary-backup</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/quorum.html">Quorums (Dynamo)</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/abd.html">ABD register</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/total-order.html">Active replication</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/sql.html">The SQL model</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/two-phase-commit.html">Two-phase commit</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/three-phase-commit.html">Three-phase commit</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/paxos-commit.html">Paxos Commit</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/shared-memory.html">Shared memory</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/gossip.html">Gossip</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="example-protocols.html">Example protocols</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/vr.html">Viewstamped Replication</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/zab.html">Zab</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/coin-agreement.html">Ben-Or&#39;s randomised consensus</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/replica-reads.html">Replica reads</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/chain.html">Chain replication</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/craq-chain.html">CRAQ</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/kafka.html">Kafka&#39;s replication</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/election.html">Election by majority</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/bully.html">The bully algorithm</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/ring-election.html">Ring election</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/logical-clocks.html">Lamport clocks</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/causal-broadcast.html">Causal broadcast</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/hlc.html">Hybrid logical clocks</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/truetime.html">TrueTime and commit wait</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/broadcast.html">FIFO broadcast</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/snapshot.html">Chandy–Lamport snapshot</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/failure-detector.html">SWIM</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/hash-ring.html">Consistent hashing</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/exactly-once.html">Exactly-once processing</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/wal.html">Write-ahead log</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/cache.html">Cache and database</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/saga.html">Sagas and TCC</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/queue.html">Message queues</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/lock-server.html">A lock server</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/ricart-agrawala.html">Ricart–Agrawala</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/lease.html">Leases and fencing tokens</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/redis-lock.html">Redis lock</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/counter.html">G-Counter</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/or-set.html">OR-Set</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/rga.html">RGA</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/generals.html">The Byzantine generals</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/reliable-broadcast.html">Bracha&#39;s reliable broadcast</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/pbft-log.html">PBFT</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="protocols/chained-hotstuff.html">Chained HotStuff</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="raft-rs.html">raft-rs</a></span></li><li class="chapter-item "><li class="part-title">Reference</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="command-line.html">The command line</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="page-reference.html">Page reference</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="situation.html">The situation</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="scenarios.html">Scenario syntax</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="moves-and-goals.html">Moves and goals</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="language-reference.html">The protocol language</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="figures.html">Figures of your protocol</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="search-reference.html">Search reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="why-reference.html">Why reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="compare-reference.html">Comparison reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="failure-reference.html">Failure table reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="sql-reference.html">SQL reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="program-reference.html">Program reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="history-reference.html">History reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="export-reference.html">Export reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="embed-reference.html">Embed reference</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="file-formats.html">File formats</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="rust-api.html">The Rust API</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="npm-api.html">The npm API</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="published.html">Beside published numbers</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="limits.html">Limits</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="stability.html">What is stable</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="changelog.html">Changelog</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="upgrading.html">Upgrading</a></span></li></ol><li class="chapter-item "><li class="part-title">Maintaining</li></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="contributing.html">Contributing</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="architecture.html">Architecture</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/extending.html">Adding to the playground</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/subjects.html">Declaring a subject</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/answers.html">Writing an answer</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/core.html">Inside the core</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/search.html">Inside the search</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/page.html">Inside the page</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/layout.html">Layout rules</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/build.html">Inside the build</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="internals/dependencies.html">Dependencies</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="building.html">Building and testing</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="releasing.html">Releasing</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="benches/index.html">Benchmarks</a><a class="chapter-fold-toggle"><div>❱</div></a></span><ol class="section"><li class="chapter-item "><span class="chapter-link-wrapper"><a href="benches/results.html">All measurements</a></span></li></ol><li class="chapter-item "><span class="chapter-link-wrapper"><a href="course.html">Writing a lesson</a></span></li><li class="chapter-item "><span class="chapter-link-wrapper"><a href="chinese.html">Writing the Chinese</a></span></li></ol>';
        // Set the current, active page, and reveal it if it's hidden
        let current_page = document.location.href.toString().split('#')[0].split('?')[0];
        if (current_page.endsWith('/')) {
            current_page += 'index.html';
        }
        const links = Array.prototype.slice.call(this.querySelectorAll('a'));
        const l = links.length;
        for (let i = 0; i < l; ++i) {
            const link = links[i];
            const href = link.getAttribute('href');
            if (href && !href.startsWith('#') && !/^(?:[a-z+]+:)?\/\//.test(href)) {
                link.href = path_to_root + href;
            }
            // The 'index' page is supposed to alias the first chapter in the book.
            if (link.href === current_page
                || i === 0
                && path_to_root === ''
                && current_page.endsWith('/index.html')) {
                link.classList.add('active');
                let parent = link.parentElement;
                while (parent) {
                    if (parent.tagName === 'LI' && parent.classList.contains('chapter-item')) {
                        parent.classList.add('expanded');
                    }
                    parent = parent.parentElement;
                }
            }
        }
        // Track and set sidebar scroll position
        this.addEventListener('click', e => {
            if (e.target.tagName === 'A') {
                const clientRect = e.target.getBoundingClientRect();
                const sidebarRect = this.getBoundingClientRect();
                sessionStorage.setItem('sidebar-scroll-offset', clientRect.top - sidebarRect.top);
            }
        }, { passive: true });
        const sidebarScrollOffset = sessionStorage.getItem('sidebar-scroll-offset');
        sessionStorage.removeItem('sidebar-scroll-offset');
        if (sidebarScrollOffset !== null) {
            // preserve sidebar scroll position when navigating via links within sidebar
            const activeSection = this.querySelector('.active');
            if (activeSection) {
                const clientRect = activeSection.getBoundingClientRect();
                const sidebarRect = this.getBoundingClientRect();
                const currentOffset = clientRect.top - sidebarRect.top;
                this.scrollTop += currentOffset - parseFloat(sidebarScrollOffset);
            }
        } else {
            // scroll sidebar to current active section when navigating via
            // 'next/previous chapter' buttons
            const activeSection = document.querySelector('#mdbook-sidebar .active');
            if (activeSection) {
                activeSection.scrollIntoView({ block: 'center' });
            }
        }
        // Toggle buttons
        const sidebarAnchorToggles = document.querySelectorAll('.chapter-fold-toggle');
        function toggleSection(ev) {
            ev.currentTarget.parentElement.parentElement.classList.toggle('expanded');
        }
        Array.from(sidebarAnchorToggles).forEach(el => {
            el.addEventListener('click', toggleSection);
        });
    }
}
window.customElements.define('mdbook-sidebar-scrollbox', MDBookSidebarScrollbox);


// ---------------------------------------------------------------------------
// Support for dynamically adding headers to the sidebar.

(function() {
    // This is used to detect which direction the page has scrolled since the
    // last scroll event.
    let lastKnownScrollPosition = 0;
    // This is the threshold in px from the top of the screen where it will
    // consider a header the "current" header when scrolling down.
    const defaultDownThreshold = 150;
    // Same as defaultDownThreshold, except when scrolling up.
    const defaultUpThreshold = 300;
    // The threshold is a virtual horizontal line on the screen where it
    // considers the "current" header to be above the line. The threshold is
    // modified dynamically to handle headers that are near the bottom of the
    // screen, and to slightly offset the behavior when scrolling up vs down.
    let threshold = defaultDownThreshold;
    // This is used to disable updates while scrolling. This is needed when
    // clicking the header in the sidebar, which triggers a scroll event. It
    // is somewhat finicky to detect when the scroll has finished, so this
    // uses a relatively dumb system of disabling scroll updates for a short
    // time after the click.
    let disableScroll = false;
    // Array of header elements on the page.
    let headers;
    // Array of li elements that are initially collapsed headers in the sidebar.
    // I'm not sure why eslint seems to have a false positive here.
    // eslint-disable-next-line prefer-const
    let headerToggles = [];
    // This is a debugging tool for the threshold which you can enable in the console.
    let thresholdDebug = false;

    // Updates the threshold based on the scroll position.
    function updateThreshold() {
        const scrollTop = window.pageYOffset || document.documentElement.scrollTop;
        const windowHeight = window.innerHeight;
        const documentHeight = document.documentElement.scrollHeight;

        // The number of pixels below the viewport, at most documentHeight.
        // This is used to push the threshold down to the bottom of the page
        // as the user scrolls towards the bottom.
        const pixelsBelow = Math.max(0, documentHeight - (scrollTop + windowHeight));
        // The number of pixels above the viewport, at least defaultDownThreshold.
        // Similar to pixelsBelow, this is used to push the threshold back towards
        // the top when reaching the top of the page.
        const pixelsAbove = Math.max(0, defaultDownThreshold - scrollTop);
        // How much the threshold should be offset once it gets close to the
        // bottom of the page.
        const bottomAdd = Math.max(0, windowHeight - pixelsBelow - defaultDownThreshold);
        let adjustedBottomAdd = bottomAdd;

        // Adjusts bottomAdd for a small document. The calculation above
        // assumes the document is at least twice the windowheight in size. If
        // it is less than that, then bottomAdd needs to be shrunk
        // proportional to the difference in size.
        if (documentHeight < windowHeight * 2) {
            const maxPixelsBelow = documentHeight - windowHeight;
            const t = 1 - pixelsBelow / Math.max(1, maxPixelsBelow);
            const clamp = Math.max(0, Math.min(1, t));
            adjustedBottomAdd *= clamp;
        }

        let scrollingDown = true;
        if (scrollTop < lastKnownScrollPosition) {
            scrollingDown = false;
        }

        if (scrollingDown) {
            // When scrolling down, move the threshold up towards the default
            // downwards threshold position. If near the bottom of the page,
            // adjustedBottomAdd will offset the threshold towards the bottom
            // of the page.
            const amountScrolledDown = scrollTop - lastKnownScrollPosition;
            const adjustedDefault = defaultDownThreshold + adjustedBottomAdd;
            threshold = Math.max(adjustedDefault, threshold - amountScrolledDown);
        } else {
            // When scrolling up, move the threshold down towards the default
            // upwards threshold position. If near the bottom of the page,
            // quickly transition the threshold back up where it normally
            // belongs.
            const amountScrolledUp = lastKnownScrollPosition - scrollTop;
            const adjustedDefault = defaultUpThreshold - pixelsAbove
                + Math.max(0, adjustedBottomAdd - defaultDownThreshold);
            threshold = Math.min(adjustedDefault, threshold + amountScrolledUp);
        }

        if (documentHeight <= windowHeight) {
            threshold = 0;
        }

        if (thresholdDebug) {
            const id = 'mdbook-threshold-debug-data';
            let data = document.getElementById(id);
            if (data === null) {
                data = document.createElement('div');
                data.id = id;
                data.style.cssText = `
                    position: fixed;
                    top: 50px;
                    right: 10px;
                    background-color: 0xeeeeee;
                    z-index: 9999;
                    pointer-events: none;
                `;
                document.body.appendChild(data);
            }
            data.innerHTML = `
                <table>
                  <tr><td>documentHeight</td><td>${documentHeight.toFixed(1)}</td></tr>
                  <tr><td>windowHeight</td><td>${windowHeight.toFixed(1)}</td></tr>
                  <tr><td>scrollTop</td><td>${scrollTop.toFixed(1)}</td></tr>
                  <tr><td>pixelsAbove</td><td>${pixelsAbove.toFixed(1)}</td></tr>
                  <tr><td>pixelsBelow</td><td>${pixelsBelow.toFixed(1)}</td></tr>
                  <tr><td>bottomAdd</td><td>${bottomAdd.toFixed(1)}</td></tr>
                  <tr><td>adjustedBottomAdd</td><td>${adjustedBottomAdd.toFixed(1)}</td></tr>
                  <tr><td>scrollingDown</td><td>${scrollingDown}</td></tr>
                  <tr><td>threshold</td><td>${threshold.toFixed(1)}</td></tr>
                </table>
            `;
            drawDebugLine();
        }

        lastKnownScrollPosition = scrollTop;
    }

    function drawDebugLine() {
        if (!document.body) {
            return;
        }
        const id = 'mdbook-threshold-debug-line';
        const existingLine = document.getElementById(id);
        if (existingLine) {
            existingLine.remove();
        }
        const line = document.createElement('div');
        line.id = id;
        line.style.cssText = `
            position: fixed;
            top: ${threshold}px;
            left: 0;
            width: 100vw;
            height: 2px;
            background-color: red;
            z-index: 9999;
            pointer-events: none;
        `;
        document.body.appendChild(line);
    }

    function mdbookEnableThresholdDebug() {
        thresholdDebug = true;
        updateThreshold();
        drawDebugLine();
    }

    window.mdbookEnableThresholdDebug = mdbookEnableThresholdDebug;

    // Updates which headers in the sidebar should be expanded. If the current
    // header is inside a collapsed group, then it, and all its parents should
    // be expanded.
    function updateHeaderExpanded(currentA) {
        // Add expanded to all header-item li ancestors.
        let current = currentA.parentElement;
        while (current) {
            if (current.tagName === 'LI' && current.classList.contains('header-item')) {
                current.classList.add('expanded');
            }
            current = current.parentElement;
        }
    }

    // Updates which header is marked as the "current" header in the sidebar.
    // This is done with a virtual Y threshold, where headers at or below
    // that line will be considered the current one.
    function updateCurrentHeader() {
        if (!headers || !headers.length) {
            return;
        }

        // Reset the classes, which will be rebuilt below.
        const els = document.getElementsByClassName('current-header');
        for (const el of els) {
            el.classList.remove('current-header');
        }
        for (const toggle of headerToggles) {
            toggle.classList.remove('expanded');
        }

        // Find the last header that is above the threshold.
        let lastHeader = null;
        for (const header of headers) {
            const rect = header.getBoundingClientRect();
            if (rect.top <= threshold) {
                lastHeader = header;
            } else {
                break;
            }
        }
        if (lastHeader === null) {
            lastHeader = headers[0];
            const rect = lastHeader.getBoundingClientRect();
            const windowHeight = window.innerHeight;
            if (rect.top >= windowHeight) {
                return;
            }
        }

        // Get the anchor in the summary.
        const href = '#' + lastHeader.id;
        const a = [...document.querySelectorAll('.header-in-summary')]
            .find(element => element.getAttribute('href') === href);
        if (!a) {
            return;
        }

        a.classList.add('current-header');

        updateHeaderExpanded(a);
    }

    // Updates which header is "current" based on the threshold line.
    function reloadCurrentHeader() {
        if (disableScroll) {
            return;
        }
        updateThreshold();
        updateCurrentHeader();
    }


    // When clicking on a header in the sidebar, this adjusts the threshold so
    // that it is located next to the header. This is so that header becomes
    // "current".
    function headerThresholdClick(event) {
        // See disableScroll description why this is done.
        disableScroll = true;
        setTimeout(() => {
            disableScroll = false;
        }, 100);
        // requestAnimationFrame is used to delay the update of the "current"
        // header until after the scroll is done, and the header is in the new
        // position.
        requestAnimationFrame(() => {
            requestAnimationFrame(() => {
                // Closest is needed because if it has child elements like <code>.
                const a = event.target.closest('a');
                const href = a.getAttribute('href');
                const targetId = href.substring(1);
                const targetElement = document.getElementById(targetId);
                if (targetElement) {
                    threshold = targetElement.getBoundingClientRect().bottom;
                    updateCurrentHeader();
                }
            });
        });
    }

    // Takes the nodes from the given head and copies them over to the
    // destination, along with some filtering.
    function filterHeader(source, dest) {
        const clone = source.cloneNode(true);
        clone.querySelectorAll('mark').forEach(mark => {
            mark.replaceWith(...mark.childNodes);
        });
        dest.append(...clone.childNodes);
    }

    // Scans page for headers and adds them to the sidebar.
    document.addEventListener('DOMContentLoaded', function() {
        const activeSection = document.querySelector('#mdbook-sidebar .active');
        if (activeSection === null) {
            return;
        }

        const main = document.getElementsByTagName('main')[0];
        headers = Array.from(main.querySelectorAll('h2, h3, h4, h5, h6'))
            .filter(h => h.id !== '' && h.children.length && h.children[0].tagName === 'A');

        if (headers.length === 0) {
            return;
        }

        // Build a tree of headers in the sidebar.

        const stack = [];

        const firstLevel = parseInt(headers[0].tagName.charAt(1));
        for (let i = 1; i < firstLevel; i++) {
            const ol = document.createElement('ol');
            ol.classList.add('section');
            if (stack.length > 0) {
                stack[stack.length - 1].ol.appendChild(ol);
            }
            stack.push({level: i + 1, ol: ol});
        }

        // The level where it will start folding deeply nested headers.
        const foldLevel = 3;

        for (let i = 0; i < headers.length; i++) {
            const header = headers[i];
            const level = parseInt(header.tagName.charAt(1));

            const currentLevel = stack[stack.length - 1].level;
            if (level > currentLevel) {
                // Begin nesting to this level.
                for (let nextLevel = currentLevel + 1; nextLevel <= level; nextLevel++) {
                    const ol = document.createElement('ol');
                    ol.classList.add('section');
                    const last = stack[stack.length - 1];
                    const lastChild = last.ol.lastChild;
                    // Handle the case where jumping more than one nesting
                    // level, which doesn't have a list item to place this new
                    // list inside of.
                    if (lastChild) {
                        lastChild.appendChild(ol);
                    } else {
                        last.ol.appendChild(ol);
                    }
                    stack.push({level: nextLevel, ol: ol});
                }
            } else if (level < currentLevel) {
                while (stack.length > 1 && stack[stack.length - 1].level > level) {
                    stack.pop();
                }
            }

            const li = document.createElement('li');
            li.classList.add('header-item');
            li.classList.add('expanded');
            if (level < foldLevel) {
                li.classList.add('expanded');
            }
            const span = document.createElement('span');
            span.classList.add('chapter-link-wrapper');
            const a = document.createElement('a');
            span.appendChild(a);
            a.href = '#' + header.id;
            a.classList.add('header-in-summary');
            filterHeader(header.children[0], a);
            a.addEventListener('click', headerThresholdClick);
            const nextHeader = headers[i + 1];
            if (nextHeader !== undefined) {
                const nextLevel = parseInt(nextHeader.tagName.charAt(1));
                if (nextLevel > level && level >= foldLevel) {
                    const toggle = document.createElement('a');
                    toggle.classList.add('chapter-fold-toggle');
                    toggle.classList.add('header-toggle');
                    toggle.addEventListener('click', () => {
                        li.classList.toggle('expanded');
                    });
                    const toggleDiv = document.createElement('div');
                    toggleDiv.textContent = '❱';
                    toggle.appendChild(toggleDiv);
                    span.appendChild(toggle);
                    headerToggles.push(li);
                }
            }
            li.appendChild(span);

            const currentParent = stack[stack.length - 1];
            currentParent.ol.appendChild(li);
        }

        const onThisPage = document.createElement('div');
        onThisPage.classList.add('on-this-page');
        onThisPage.append(stack[0].ol);
        const activeItemSpan = activeSection.parentElement;
        activeItemSpan.after(onThisPage);
    });

    document.addEventListener('DOMContentLoaded', reloadCurrentHeader);
    document.addEventListener('scroll', reloadCurrentHeader, { passive: true });
})();

