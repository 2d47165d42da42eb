/** 事项管理: the top administrators add, change, withdraw and confirm the items of the catalogue. */
import { Alert, Button } from 'antd'
import { getItemRecord } from '#contract/public-services/catalogue'
import { confirmCatalogue, getServiceReadiness } from '#contract/directory/directory'
import { listItems } from '#contract/public-services/services'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { newIdFor } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { useItemColumns, useItemFilters } from './itemList.tsx'
import { ItemForm } from './ItemForm.tsx'
import { ItemRecord, LifeEventDetail } from './ItemRecord.tsx'
import '../../../directory/agencies/manage/translations.ts'
import './translations.ts'

export function ItemsPage() {
  const t = useT()
  const localize = useLocalize()
  const organisationId = useSession().post?.organisationId ?? ''
  const params = { organisationId }
  const columns = useItemColumns()
  const filters = useItemFilters()
  const items = usePagedOperation(listItems, { query: { ...filters.chosen, view: 'all', limit: 100 } })
  const readiness = useOperation(getServiceReadiness, { params }).data
  const confirming = useAction(confirmCatalogue)
  const confirm = (
    <Button loading={confirming.busy} onClick={() => void confirming.run({ params, body: {} }).catch(() => {})}>
      {t('directory.items.confirm')}
    </Button>
  )
  return (
    <ListPage
      label={t(pageTitle('items'))}
      above={
        readiness?.catalogueConfirmed === false && <Alert type="info" showIcon title={t('directory.items.unconfirmed')} action={confirm} />
      }
      filters={filters}
      totals={items.data && t('catalogue.total', { n: items.data.pages[0]?.total ?? 0 })}
      request={items}
      empty={t('catalogue.notFound')}
      columns={columns}
      idOf={({ code }) => code}
      adds={{ words: t('directory.items.add'), newId: () => newIdFor('item') }}
      renderActions={() => <ImportButton kind="items" organisationId={organisationId} />}
      panes={{
        item(code, open) {
          const row = items.data?.items.find((each) => each.code === code)
          const title = row === undefined ? t(pageTitle('items')) : localize(row.name)
          if (code.startsWith('life.')) return { title, body: <LifeEventDetail code={code} onOpen={(part) => open('item', part)} /> }
          const body = (
            <>
              {row?.example !== true && (
                <div className="buttons">
                  <Button type="primary" onClick={() => open('edit', code)}>
                    {t('directory.items.edit')}
                  </Button>
                </div>
              )}
              <ItemRecord code={code} keeperId={undefined} />
            </>
          )
          return { title, body }
        },
        edit: (code, open) => ({
          title: t('directory.items.edit'),
          wide: true,
          body: <StoredItem organisationId={organisationId} code={code} onClose={() => open('item', code)} />,
        }),
        new: (id, open) => ({
          title: t('directory.items.add'),
          wide: true,
          body: <ItemForm organisationId={organisationId} code={id} onDone={() => open('item', `service.${id}`)} onLeave={() => open()} />,
        }),
      }}
    >
      <FormError problem={confirming.problem} />
    </ListPage>
  )
}

/** @param code the procedure code, including the `service.` prefix */
function StoredItem({ organisationId, code, onClose }: { organisationId: string; code: string; onClose: () => void }) {
  const record = useOperation(getItemRecord, { params: { code } })
  return (
    <QueryBoundary request={record}>
      {({ summary, versions }) => (
        <ItemForm
          organisationId={organisationId}
          code={code.replace(/^service\./, '')}
          stored={{ ...summary, version: versions[0]?.version }}
          onDone={onClose}
          onLeave={onClose}
        />
      )}
    </QueryBoundary>
  )
}
