//! The lazily loaded parts of the WebAssembly module: all that a page does not need to show and play a run.
//!
//! xtask/splitter also compiles this file, and splits the module according to [`PARTS`].

/// Exported functions that are fetched together, when one of them is first called.
pub(crate) struct Part {
    pub id: &'static str,
    #[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "only the splitter reads it"))]
    pub exports: &'static [&'static str],
}

pub(crate) const PARTS: &[Part] = &[
    Part {
        id: "more",
        exports: &[
            "addFrozen",
            "addModule",
            "benchmarkActions",
            "exampleOf",
            "explorer_deadEndLink",
            "explorer_counterexample",
            "playground_beginLink",
            "playground_beginRewriting",
            "playground_bounds",
            "playground_branchLike",
            "playground_caveats",
            "playground_changed",
            "playground_checkStart",
            "playground_described",
            "playground_divergence",
            "playground_doubt",
            "playground_invariantsConclusion",
            "playground_expectations",
            "playground_figureFailure",
            "playground_figureFailures",
            "playground_fingerprint",
            "playground_formulas",
            "playground_fromLink",
            "playground_fromQuery",
            "playground_json",
            "playground_jsonActions",
            "playground_lies",
            "playground_link",
            "playground_mermaid",
            "playground_mermaidNotes",
            "playground_metrics",
            "playground_missed",
            "playground_newRun",
            "playground_originText",
            "playground_preventions",
            "playground_program",
            "playground_query",
            "playground_replayWith",
            "playground_rewrite",
            "playground_rewritten",
            "playground_searchStart",
            "playground_searchText",
            "playground_setTitle",
            "playground_setup",
            "playground_snapshotCut",
            "playground_text",
            "playground_withSetup",
            "protocolProblems",
            "protocolText",
            "taskMarks",
            "shippedText",
            "shortenLink",
            "transcriptOf",
        ],
    },
    // A subset of `more`: opening a share link and drawing its first frame needs only these exports.
    Part { id: "link", exports: &["addFrozen", "playground_beginLink", "playground_divergence"] },
    Part {
        id: "judge",
        exports: &[
            "__wbg_judging_free",
            "benchmarkHistory",
            "consistencyModels",
            "historyIn",
            "judgeHistory",
            "judgeLoaded",
            "judging_advance",
            "judging_conclusion",
            "judging_cycle",
            "judging_facts",
            "judging_fromText",
            "judging_levels",
            "judging_overview",
            "judging_picture",
            "judging_pictureMarkup",
            "judging_preview",
            "judging_ranking",
            "playground_history",
            "playground_levelRow",
            "playground_versions",
        ],
    },
    Part {
        id: "explore",
        exports: &[
            "__wbg_explorer_free",
            "explorer_advance",
            "explorer_caveats",
            "explorer_conclusion",
            "explorer_doubt",
            "explorer_fromText",
            "explorer_grade",
            "explorer_isRandomised",
            "explorer_report",
            "explorer_view",
            "playground_after",
            "playground_checkPlan",
            "playground_knownCounterexamples",
            "playground_searchForm",
            "playground_searchOptions",
            "playground_searchPlan",
        ],
    },
    Part {
        id: "course",
        exports: &[
            "assignmentOf",
            "taskConclusion",
            "courseChapter",
            "hintRequest",
            "playground_quiz",
            "playground_reached",
            "reasonsOf",
            "requirementRequest",
            "surveyOf",
        ],
    },
    Part { id: "why", exports: &["whyAnswer"] },
    Part { id: "failures", exports: &["failuresAnswer"] },
    Part { id: "table", exports: &["tableAnswer"] },
    Part { id: "qr", exports: &["playground_qrModules"] },
    Part { id: "bands", exports: &["bandsOf"] },
    Part { id: "compare", exports: &["comparisonOf", "linkOfSide", "trialsOf"] },
    Part { id: "lanes", exports: &["playground_lanes", "playground_spaceTime"] },
    Part {
        id: "design",
        exports: &[
            "playground_choose",
            "playground_design",
            "playground_edit",
            "playground_lasso",
            "playground_openChoice",
        ],
    },
    Part { id: "code", exports: &["playground_code", "tracerLoaded"] },
    Part { id: "input", exports: &["fileKind", "repairedAddress", "roundingNotes", "routeOf"] },
    Part {
        id: "sentence",
        exports: &[
            "playground_lastSignificant",
            "playground_sentence",
            "playground_nextClause",
            "playground_noteCallouts",
            "playground_outlook",
            "playground_slides",
            "playground_titleStep",
        ],
    },
    Part {
        id: "play",
        exports: &["playground_makeMove", "playground_play", "playground_solution"],
    },
    Part {
        id: "situation",
        exports: &["playground_isLate", "playground_nextEvent", "playground_situation"],
    },
    Part {
        id: "steps",
        exports: &[
            "playground_deleteStep",
            "playground_keepLaterSteps",
            "playground_listedNotes",
            "playground_moveStep",
            "playground_restoreNotes",
            "playground_stepRows",
            "playground_writeNote",
        ],
    },
    Part { id: "sites", exports: &["playground_sites", "sitesLoaded"] },
    Part {
        id: "sessions",
        exports: &["playground_anomalyRow", "playground_orders", "playground_sessions"],
    },
    Part { id: "symmetry", exports: &["symmetryLoaded"] },
    Part { id: "texts", exports: &["playground_newUserWords", "playground_sourceWords"] },
    Part { id: "render", exports: &["renderFile", "renderName"] },
];

/// The ids of `PARTS`, copied at compile time so that the export names stay out of the initial download.
#[cfg(target_arch = "wasm32")]
pub(crate) const IDS: [&str; PARTS.len()] = {
    let (mut ids, mut index) = ([""; PARTS.len()], 0);
    while index < ids.len() {
        ids[index] = PARTS[index].id;
        index += 1;
    }
    ids
};
