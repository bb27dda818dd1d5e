//! The gallery's index, whose type is `Terms` in www/core/search-terms.js.

use anyhow::Result;
use serde_json::{Value, json};

use super::declaration::{DESIGNS, Declaration, Family};
use super::{Subject, Subjects, notice};

/// The content of pkg/words/terms.json.
pub fn index(Subjects { all, gallery }: &Subjects) -> Result<String> {
    let members = |family: &str| {
        let members = all.iter().filter(|subject| subject.declaration.family == family);
        Vec::from_iter(members.map(|subject| entry(subject, all)))
    };
    let family =
        |it: &Family| json!({ "name": it.name, "said": it.said, "subjects": members(&it.id) });
    let own_terms = all.iter().flat_map(|subject| &subject.declaration.terms);
    let mut index = Value::from(gallery.others.clone());
    index["//"] = notice("content/subjects/gallery.json and each subject.json").into();
    index["families"] = gallery.families.iter().map(family).collect();
    index["designs"] = members(DESIGNS).into();
    index["terms"] = json!(Vec::from_iter(gallery.terms.iter().chain(own_terms)));
    Ok(serde_json::to_string(&index)? + "\n")
}

fn entry(Subject { id, protocol, declaration, .. }: &Subject, all: &[Subject]) -> Value {
    let Declaration { name, about, said, picture, nodes, .. } = declaration;
    let mut entry = json!({ "id": id, "protocol": protocol, "name": name, "about": about });
    if let Some(picture) = picture {
        entry["said"] = json!(said);
        entry["picture"] = json!(picture);
    }
    if let Some(nodes) = nodes {
        entry["nodes"] = json!(nodes);
    }
    let parts = all.iter().filter(|part| part.declaration.of.as_ref() == Some(id));
    let parts = Vec::from_iter(parts.map(|it| json!({ "id": it.id, "name": it.declaration.name })));
    if !parts.is_empty() {
        entry["parts"] = parts.into();
    }
    entry
}
