// In a clone, pkg/ and two of its folders are also Rust crates. A site has no use for the files that make them so.

const CRATE_FILE = /^pkg\/(manual\/|page\/|subjects\/)?(Cargo\.toml|LICENSE-\w+|README\.md|lib\.rs)$/;

/** @param {string} path from the top of the repository, with `/` after a folder */
export const isCrateFile = (path) => CRATE_FILE.test(path);
