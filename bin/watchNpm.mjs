/** Notices when the `npm start` or `npx` that waits for this process is killed. It reads /proc, so it works only on Linux. */
import { readFileSync } from 'node:fs'

function readProcess(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    return ''
  }
}

/** npm runs a script through a shell, so it is the parent or the grandparent. */
function isRunByNpm() {
  const grandparent = /^PPid:\s*(\d+)/m.exec(readProcess(process.ppid, 'status'))?.[1]
  return [process.ppid, grandparent].some((pid) => /^npm[ \0]/.test(readProcess(pid, 'cmdline')))
}

/** Calls `listener` once when npm has gone. Another project's script is not watched, because it may start a daemon on purpose. */
export function onNpmExit(listener) {
  if (!/^(node start\.mjs|"?yigongli)[^&]*$/.test(process.env.npm_lifecycle_script ?? '') || !isRunByNpm()) return
  const timer = setInterval(() => {
    if (isRunByNpm()) return
    clearInterval(timer)
    listener()
  }, 500).unref()
}
