"""The names of the protocol language, for editors and type checkers. Their types are in `__init__.pyi`."""


def __getattr__(name: str) -> object:
    if name.startswith("_"):
        raise AttributeError(name)
    raise ImportError(f"Python cannot run a design, so it has no “{name}”. Run: consensus-playground explore FILE")
