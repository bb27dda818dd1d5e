// Written by `cargo xtask update` from the folders of subjects/; do not edit.
[
    ("alternating-bit", include_str!("../alternating-bit/model.py")),
    ("cache-lease", include_str!("../cache-lease/model.py")),
    ("chord", include_str!("../chord/model.py")),
    ("duelling", include_str!("../duelling/model.py")),
    ("kip101", include_str!("../kip101/model.py")),
    ("outbox", include_str!("../outbox/model.py")),
    ("s3-lease", include_str!("../s3-lease/model.py")),
    ("termination", include_str!("../termination/model.py")),
]
