// The menu under the run's name: requests, partitions, moving within the run, and the ways to other runs.

import { openPartitionForm } from "../../stage/input/partition-form.js";
import { editSites } from "../../stage/input/site-menus.js";
import { startAgain } from "../../stage/play/again.js";
import { anchorOf, openMenu, standBelow } from "../../ui/popover.js";
import { openBranchMenu } from "./branch-menu.js";
import { askAsClient } from "./key-commands.js";
import { gallery, newRun } from "./dialogs.js";
import { isFreePlay, openFreePlay } from "./free-play.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {HTMLElement} button
 * @param {import("../../stage/input/controls.js").StageControls} controls
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 */
export function openRunMenu(app, button, controls, onError) {
  const { about, descriptor, frame, scenarioId } = app.run;
  const { branch, branches } = frame.cursor;
  const cut = () => standBelow(openPartitionForm(app, anchorOf(button), controls), button);
  const canRequest = about.clients > 0 && descriptor.operations.length > 0;
  const rows = [
    canRequest && { label: app.t("run.request"), icon: "person", run: () => askAsClient(app, controls) },
    about.nodes > 1 && { label: app.t("bar.cut"), icon: "cut", run: cut },
    !frame.figure.hasSites &&
      !app.lesson.id && { label: app.t("site.split"), icon: "columns", run: () => void editSites(app, "split") },
    { label: app.t("run.start"), icon: "start", run: () => app.playback.seek(branch, 0) },
    branches > 1 && {
      label: app.t("bar.branchOf", { branch: branch + 1, branches }),
      icon: "branch",
      run: () => openBranchMenu(app, button),
    },
    { heading: app.t("run.others") },
    (scenarioId !== null || app.run.playground.hasPlay()) &&
      !app.lesson.id && {
        label: app.t("run.again"),
        hint: app.t("run.againHint"),
        icon: "restart",
        run: () => void startAgain(app),
      },
    !isFreePlay(app) && { label: app.t("run.play"), icon: "play", run: () => void openFreePlay(app) },
    { label: app.t("run.narrated"), icon: "book", run: () => void gallery(app, button, onError, { atSubject: true }) },
    { label: app.t("gallery.new"), icon: "plus", run: () => void newRun(app, onError) },
  ].filter((row) => row !== false);
  standBelow(openMenu(anchorOf(button), { title: app.t("header.run") }, rows), button);
}
