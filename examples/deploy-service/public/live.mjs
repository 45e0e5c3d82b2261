// Keeps the page up to date by fetching it again. Only changed parts are replaced, so that typed text and opened
// sections are preserved.
const findLiveParts = (page) => [...page.querySelectorAll("[data-live]")];
const shown = new Map(findLiveParts(document).map(({ id, innerHTML }) => [id, innerHTML]));

async function refresh() {
  const response = await fetch(location.href, { redirect: "error", signal: AbortSignal.timeout(10_000) });
  if (!response.ok) throw new Error(response.statusText);
  const parts = findLiveParts(new DOMParser().parseFromString(await response.text(), "text/html"));
  const changed = parts.filter(({ id, innerHTML }) => shown.get(id) !== innerHTML);
  for (const part of changed) {
    shown.set(part.id, part.innerHTML);
    document.getElementById(part.id).replaceChildren(...part.childNodes);
  }
  // The button is disabled briefly, so that a click meant for the previous plan cannot approve the new plan.
  const button = changed.some(({ id }) => id === "approval") && document.querySelector("#approval button");
  if (!button) return;
  button.disabled = true;
  setTimeout(() => button.removeAttribute("disabled"), 2_000);
}

while (shown.size > 0) {
  const isBusy = document.querySelector(".badge.planning, .badge.applying");
  await new Promise((resolve) => setTimeout(resolve, isBusy ? 1_000 : 3_000));
  if (document.hidden) continue;
  document.querySelector(".offline").hidden = await refresh().then(
    () => true,
    () => false,
  );
}
