/** Links to the case lists of the procedures that the user's organisation or agency runs itself. Agencies also get the duty roster. */
import { listProcedures } from '#contract/core/procedures'
import { useBegins } from '../../../shared/core/cases/useBegins.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { may } from '../../party-life/meetings/meeting/gathering.ts'
import { Rows } from '../../ui/Rows.tsx'

export function OwnKinds() {
  const t = useT()
  const localize = useLocalize()
  const { post } = useSession()
  const begins = useBegins()
  const all = useOperation(listProcedures, {}).data?.items ?? []
  const atAgency = may(post, 'handle:case')
  const kinds = all.filter((kind) => (atAgency ? kind.area === 'governance' && begins(kind) : kind.of === 'organisation'))
  const rows = kinds.map(({ code, words, about }) => ({
    href: `/organisation/cases/${code}`,
    name: localize(words),
    note: atAgency ? undefined : localize(about),
  }))
  if (!atAgency) return <Rows rows={rows} />
  return (
    <section aria-labelledby="duty">
      <h2 id="duty">{t('mobile.desk.duty')}</h2>
      <Rows rows={[...rows, { href: '/roster', name: t('mobile.desk.roster') }]} />
    </section>
  )
}
