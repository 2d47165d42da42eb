import { opens, type Part, parts, type Purpose, purposes } from '#contract/intranet/personnel'
import { domainError, type Context, type Node, type Services } from '#platform'
import { readCadreFileAudited } from './auditedRead.ts'

/**
 * Audited read that needs several sections of a file, such as for a form. Fails if the stated purpose excludes any of them.
 * @param more.needs the required sections; defaults to `only`
 * @throws DomainError NOT_FOR_PURPOSE, and the errors of `readCadreFileAudited`
 */
export function readRequiredSections(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  office: Node,
  cadreId: string,
  purpose: Purpose,
  { needs, ...more }: { only: readonly Part[]; needs?: readonly Part[]; paper?: string },
): ReturnType<typeof readCadreFileAudited> {
  const closed = (needs ?? more.only).find((part) => !opens[purpose].parts.includes(part))
  if (closed === undefined) return readCadreFileAudited(ctx, services, office, cadreId, purpose, more)
  const [why, what] = [purposes.words[purpose], parts.words[closed]]
  throw domainError(
    'NOT_FOR_PURPOSE',
    `查阅事由为“${why.zh}”时，无权查看“${what.zh}”。确有需要的，请变更查阅事由。`,
    `“${why.en}” does not give access to “${what.en}”. Select another purpose if needed.`,
  )
}
