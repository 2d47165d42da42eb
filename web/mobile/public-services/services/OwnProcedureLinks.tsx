/** Links to the case lists of the procedures that the user's organisation or agency runs itself. Agencies also get the duty roster. */
import { listProcedures } from '#contract/core/procedures'
import { editorialRoles } from '#contract/roles'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { postHasPermission } from '../../party-life/meetings/meeting/gathering.ts'
import { LinkList } from '../../ui/LinkList.tsx'

export function OwnProcedureLinks() {
  const t = useT()
  const localize = useLocalize()
  const { post } = useSession()
  const canStart = useCanOpenCase()
  const all = useOperation(listProcedures, {}).data?.items ?? []
  const atAgency = postHasPermission(post, 'handle:case')
  const isEditorial = post !== null && editorialRoles.includes(post.role)
  const procedures = all
    .filter(({ begins }) => !isEditorial || begins === 'edit:content')
    .filter((kind) => (atAgency ? kind.area === 'governance' && canStart(kind) : kind.of === 'organisation'))
  const rows = procedures.map(({ code, words, about }) => ({
    href: `/organisation/cases/${code}`,
    name: localize(words),
    note: atAgency ? undefined : localize(about),
  }))
  if (!atAgency) return <LinkList rows={rows} />
  return (
    <section aria-labelledby="duty">
      <h2 id="duty">{t('mobile.desk.duty')}</h2>
      <LinkList
        rows={[{ href: '/incidents', name: t('mobile.desk.incidents') }, ...rows, { href: '/roster', name: t('mobile.desk.roster') }]}
      />
    </section>
  )
}
