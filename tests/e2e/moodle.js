// A stand-in for Moodle's SCORM 1.2 player, whose server is the storage of the tab. Like the real one, it commits a
// changed value only once, even if that commit fails, and opens a completed attempt for review.

const status = sessionStorage["cmi.core.lesson_status"] ?? "not attempted";
const values = {
  ...sessionStorage,
  "cmi.core.student_id": "s17",
  "cmi.core.student_name": "Hopper, Grace",
  "cmi.core.lesson_status": status,
  "cmi.core.lesson_mode": status === "completed" ? "review" : (sessionStorage.mode ?? "normal"),
};
let sent = { ...values };

function commit() {
  const changed = Object.entries(values).filter(([name, value]) => sent[name] !== value);
  sent = { ...values };
  if (window.isDown) return "false";
  Object.assign(sessionStorage, Object.fromEntries(changed));
  return "true";
}

window.API = {
  LMSInitialize: () => "true",
  LMSGetValue: (name) => values[name] ?? "",
  LMSSetValue(name, value) {
    values[name] = name.includes(".score.") ? Number(value) : value;
    return "true";
  },
  LMSCommit: commit,
  LMSFinish: commit,
};
