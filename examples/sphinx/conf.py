from pygments.lexers.special import TextLexer
from sphinx.highlighting import lexers

lexers["consensus"] = TextLexer()
html_js_files = [("https://playground.example/pkg/embed/auto.js", {"type": "module"})]

project = "Consensus in our store"
extensions = ["myst_parser"]
html_theme = "alabaster"
exclude_patterns = ["_build"]
