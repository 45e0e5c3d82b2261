// Keeps the page current: fetches it again and replaces the parts that changed, so that what somebody types or has opened stays.
const partsOf = (page) => [...page.querySelectorAll("[data-live]")];
const shown = new Map(partsOf(document).map(({ id, innerHTML }) => [id, innerHTML]));

async function refresh() {
  const response = await fetch(location.href, { redirect: "error", signal: AbortSignal.timeout(10_000) });
  if (!response.ok) throw new Error(response.statusText);
  const parts = partsOf(new DOMParser().parseFromString(await response.text(), "text/html"));
  const changed = parts.filter(({ id, innerHTML }) => shown.get(id) !== innerHTML);
  for (const part of changed) {
    shown.set(part.id, part.innerHTML);
    document.getElementById(part.id).replaceChildren(...part.childNodes);
  }
  // A click that was meant for the former plan must not approve the one that has just taken its place.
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
