#!/usr/bin/env node
// The released path of the command. In a clone, npx keeps its link to this file across a `git pull`.
import "./cli.js";
