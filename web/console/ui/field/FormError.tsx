import { Link } from 'wouter'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'

/**
 * Shows a request's error messages without duplicates. Omits those whose path starts with an `except` prefix, because their fields show
 * them.
 */
export function FormError({ problem, except = [] }: { problem: Problem | null | undefined; except?: readonly string[] }) {
  const t = useT()
  if (!problem) return null
  const isShownAtField = ({ path }: { path: string }) => except.some((start) => path.startsWith(start))
  const messages = new Set([problem.message, ...problem.fields.filter((field) => !isShownAtField(field)).map((field) => field.message)])
  for (const { message } of problem.fields.filter(isShownAtField)) messages.delete(message)
  if (messages.size === 0) return null
  // Waiting for a second approver is not an error.
  const isWaiting = problem.code === 'AGREEMENT_NEEDED'
  return (
    <div className={isWaiting ? 'handed-in' : 'refusal'} role={isWaiting ? 'status' : 'alert'}>
      {[...messages].map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {isWaiting && <Link href="/me/agreements">{t('shared.agreements.see')}</Link>}
    </div>
  )
}
