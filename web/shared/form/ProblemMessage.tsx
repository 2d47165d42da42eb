import type { ReactElement } from 'react'
import type { Problem } from '../client.ts'

interface ProblemMessageProps {
  problem: Problem | null
  /** The messages that their fields already show. */
  except?: readonly (string | undefined)[]
}

/** Shows why a request failed: the errors of its fields if it has any, and otherwise its message. */
export function ProblemMessage({ problem, except = [] }: ProblemMessageProps): ReactElement | null {
  if (problem === null) return null
  const all = problem.fields.length > 0 ? problem.fields.map(({ message }) => message) : [problem.message]
  const messages = new Set(all.filter((message) => !except.includes(message)))
  if (messages.size === 0) return null
  // Waiting for a second approver is not an error.
  const isWaiting = problem.code === 'AGREEMENT_NEEDED'
  return (
    <p className={isWaiting ? 'wait' : 'bad'} role={isWaiting ? 'status' : 'alert'}>
      {[...messages].join(' ')}
    </p>
  )
}
