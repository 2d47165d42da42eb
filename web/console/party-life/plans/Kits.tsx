import { Button } from 'antd'
import type { ReactNode } from 'react'
import { listKits, withdrawKit } from '#contract/party-life/plans'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import type { Kit } from '../../../shared/party-life/plans/basis.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { KitForm } from './KitForm.tsx'

/** Lists the monthly theme-day kits (主题党日包) that this organisation offers to its subtree. */
export function Kits({ organisationId, above }: { organisationId: string; above?: ReactNode }) {
  const t = useT()
  const may = usePermission()
  const request = useList(listKits, { params: { organisationId }, query: { limit: 50 } })
  const kits = request.data?.items ?? []
  const columns = useColumns()
  return (
    <ListPage
      label={t('console.kits.title')}
      above={above}
      note={t('console.kits.about')}
      request={request}
      empty={t(may('publish:kit') ? 'console.kits.emptyPublisher' : 'console.kits.empty')}
      columns={columns}
      idOf={({ id }) => id}
      adds={may('publish:kit') && { words: t('console.kits.publish'), newId: () => newIdFor(`kit.${organisationId}`) }}
      panes={{
        kit(id, open) {
          const kit = kits.find((each) => each.id === id)
          return kit && { title: kit.title, body: <KitDetail organisationId={organisationId} kit={kit} onEdit={() => open('new', id)} /> }
        },
        new(kitId, open) {
          const kit = kits.find(({ id }) => id === kitId)
          const taken = kits.map(({ month }) => month)
          return {
            title: kit?.title ?? t('console.kits.publish'),
            body: <KitForm organisationId={organisationId} kitId={kitId} kit={kit} taken={taken} onDone={() => open('kit', kitId)} />,
          }
        },
      }}
    />
  )
}

function useColumns(): ListColumn<Kit>[] {
  const t = useT()
  return [
    { key: 'month', title: t('console.kits.month'), cell: (kit) => kit.month },
    { key: 'title', title: t('console.kits.name'), cell: (kit) => kit.title },
    { key: 'agenda', title: t('console.kits.agenda'), cell: (kit) => kit.agenda.length, number: true, hideWhenNarrow: true },
    { key: 'files', title: t('console.files.title'), cell: (kit) => kit.files.length, number: true, hideWhenNarrow: true },
    {
      key: 'state',
      title: t('console.kits.state'),
      cell: ({ withdrawnAt }) => t(withdrawnAt === null ? 'console.kits.offered' : 'console.kits.withdrawn'),
      tone: ({ withdrawnAt }) => (withdrawnAt === null ? 'ok' : 'calm'),
    },
  ]
}

function KitDetail({ organisationId, kit, onEdit }: { organisationId: string; kit: Kit; onEdit: () => void }) {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const withdrawal = useAction(withdrawKit)
  const params = { organisationId, kitId: kit.id }
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('console.kits.month'), kit.month],
          [t('console.kits.since'), formatDate(kit.publishedAt, language)],
          kit.withdrawnAt !== null && [t('console.kits.until'), formatDate(kit.withdrawnAt, language)],
          [t('console.files.title'), kit.files.map(({ name }) => name).join('、')],
        ]}
      />
      <h3>{t('console.kits.agenda')}</h3>
      <ol className="points">
        {kit.agenda.map((item) => (
          <li key={item.id}>{item.title}</li>
        ))}
      </ol>
      <h3>{t('console.kits.reading')}</h3>
      <p className="prose">{kit.reading === '' ? '—' : kit.reading}</p>
      <h3>{t('console.kits.task')}</h3>
      <p className="prose">{kit.task === '' ? '—' : kit.task}</p>
      <FormError problem={withdrawal.problem} />
      {may('publish:kit') && kit.withdrawnAt === null && (
        <div className="buttons">
          <Button onClick={onEdit}>{t('console.kits.edit')}</Button>
          <Button loading={withdrawal.busy} onClick={() => void withdrawal.run({ params, body: { version: kit.version } }).catch(() => {})}>
            {t('console.kits.withdraw')}
          </Button>
        </div>
      )}
    </div>
  )
}
