/** Service catalogue (事项目录): all service items. The detail pane shows one item. */
import { Button } from 'antd'
import { getCatalogueBook } from '#contract/public-services/catalogue'
import { amendmentVariant } from '#contract/administration/imports'
import { listItems } from '#contract/public-services/services'
import { callForFile } from '../../../../shared/client.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useFileDownload } from '../../../../shared/download.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { useItemColumns, useItemFilters } from './itemList.tsx'
import { ItemRecord, LifeEventDetail } from './ItemRecord.tsx'
import { useManagingAgencyId } from './useManagingAgencyId.ts'
import './translations.ts'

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
      renderActions={() => (
        <>
          {keeperId !== undefined && <ImportButton kind="items" variant={amendmentVariant} organisationId={keeperId} />}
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
      }}
    >
      <FormError problem={workbook.problem} />
    </ListPage>
  )
}
