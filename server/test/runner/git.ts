/** Asks git what has changed. */
import { execFileSync } from 'node:child_process'

const git = (command: string, ...args: string[]): string[] =>
  execFileSync('git', [command, '-z', ...args], { encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter((line) => line !== '')

/** Files that differ from a commit, including new and deleted ones. @throws Error if git does not know the commit */
export const listChangedFiles = (since: string): string[] => [
  ...git('diff', '--name-only', '--no-renames', '--end-of-options', since, '--'),
  ...git('ls-files', '--others', '--exclude-standard'),
]

/** The current commit, and the files changed in the last ten commits or since. Both are empty outside a git checkout. */
export function readRecentChanges(): { commit: string; files: string[] } {
  try {
    const commits = git('log', '-11', '--format=%H')
    return { commit: commits[0] ?? '', files: listChangedFiles(commits.at(-1) ?? 'HEAD') }
  } catch {
    return { commit: '', files: [] }
  }
}
