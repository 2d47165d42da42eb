/** Service catalogue (事项目录): all service items. The detail pane shows one item or imports a workbook. */
import { Button } from 'antd'
import { getCatalogueBook } from '#contract/public-services/catalogue'
import { getServedArea } from '#contract/directory/directory'
import { listItems } from '#contract/public-services/services'
import { callForFile } from '../../../../shared/client.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useFileDownload } from '../../../../shared/download.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { useItemColumns, useItemFilters } from './itemList.tsx'
import { ItemRecord, LifeEventDetail } from './ItemRecord.tsx'
import { ItemWorkbookImport } from './ItemWorkbookImport.tsx'
import './translations.ts'

/** Returns the post's agency id if that agency manages the catalogue and the user is its head. */
function useManagingAgencyId(): string | undefined {
  const { post } = useSession()
  const isHead = usePermission()('change:agency')
  const keeperId = useOperation(getServedArea, {}, { enabled: isHead }).data?.catalogueKeeperId
  return isHead && keeperId === post?.organisationId ? keeperId : undefined
}

export function CataloguePage() {
  const t = useT()
  const localize = useLocalize()
  const keeperId = useManagingAgencyId()
  const agencyId = useSession().post?.organisationId ?? ''
  const columns = useItemColumns()
  const filters = useItemFilters()
  const request = usePagedOperation(listItems, { query: { ...filters.chosen, view: 'all', limit: 100 } })
  const workbook = useFileDownload(() => callForFile(getCatalogueBook, { params: { agencyId }, query: filters.chosen }))
  return (
    <ListPage
      label={t(pageTitle('catalogue'))}
      filters={filters}
      totals={request.data && t('catalogue.total', { n: request.data.pages[0]?.total ?? 0 })}
      request={request}
      empty={t('catalogue.notFound')}
      columns={columns}
      idOf={({ code }) => code}
      hasOwnExport
      renderActions={(open) => (
        <>
          {keeperId !== undefined && <Button onClick={() => open('sheet', 'yes')}>{t('console.registers.sheetIn')}</Button>}
          <Button loading={workbook.taking !== undefined} onClick={() => workbook.take('book')}>
            {t('console.registers.sheetOut')}
          </Button>
        </>
      )}
      panes={{
        item(code, open) {
          const name = request.data?.items.find((row) => row.code === code)?.name
          return {
            title: name === undefined ? t(pageTitle('catalogue')) : localize(name),
            body: code.startsWith('life.') ? (
              <LifeEventDetail code={code} onOpen={(part) => open('item', part)} />
            ) : (
              <ItemRecord code={code} keeperId={keeperId} />
            ),
          }
        },
        sheet: () =>
          keeperId !== undefined && { title: t('console.registers.sheetIn'), wide: true, body: <ItemWorkbookImport agencyId={keeperId} /> },
      }}
    >
      <FormError problem={workbook.problem} />
    </ListPage>
  )
}
