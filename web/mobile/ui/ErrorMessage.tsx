/** Shows the server's error message for a failed action. */
import type { Problem } from '../../shared/client.ts'

export function ErrorMessage({ problem, except = [] }: { problem: Problem | null; except?: readonly string[] }) {
  if (problem === null) return null
  // Skip errors that are already shown at their fields.
  const fields = problem.fields.filter(({ path }) => !except.some((known) => path === known || path.startsWith(`${known}.`)))
  if (problem.fields.length > 0 && fields.length === 0) return null
  return (
    <p className="wrong" role="alert">
      {fields[0]?.message ?? problem.message}
    </p>
  )
}
