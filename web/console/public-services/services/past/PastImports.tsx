import { Button } from 'antd'
import { useState } from 'react'
import { listPastSheets, undoPastSheet } from '#contract/public-services/pastCases'
import { call } from '../../../../shared/client.ts'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { ConfirmPanel } from '../../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useToast } from '../../../ui/toast.tsx'

/** Lists the imported spreadsheets of past cases, each with a button to undo the import. */
export function PastImports({ organisationId }: { organisationId: string }) {
  const t = useT()
  const language = useLanguage()
  const toast = useToast()
  const sheets = useOperation(listPastSheets, { params: { organisationId } }).data?.items ?? []
  const [toUndo, setToUndo] = useState<{ id: string; name: string; cases: number }>()
  const undoing = useAsyncAction(async (sheet: NonNullable<typeof toUndo>) => {
    for (let left = sheet.cases; left > 0;) {
      setToUndo({ ...sheet, cases: left })
      left = (await call(undoPastSheet, { params: { organisationId, batchId: sheet.id } })).left
    }
    setToUndo(undefined)
    toast(t('past.undone', { n: sheet.cases }))
  })
  if (sheets.length === 0) return null
  return (
    <section aria-label={t('past.sheets')}>
      <h2>{t('past.sheets')}</h2>
      <ul className="plain">
        {sheets.map(({ id, name, on, byName, cases }) => (
          <li key={id}>
            <b>{name}</b> <span className="quiet">{[t('past.cases', { n: cases }), formatDate(on, language), byName].join(' · ')}</span>
            <Button type="link" disabled={undoing.busy} onClick={() => setToUndo({ id, name, cases })}>
              {t('past.undo')}
            </Button>
          </li>
        ))}
      </ul>
      {toUndo && (
        <ConfirmPanel
          label={t('past.undo')}
          submitLabel={t('past.undoSure', { n: toUndo.cases })}
          cancelLabel={t('console.cancel')}
          busy={undoing.busy}
          onConfirm={() => void undoing.run(toUndo).catch(() => {})}
          onCancel={() => setToUndo(undefined)}
        >
          {t('past.undoMeans', { name: toUndo.name })}
        </ConfirmPanel>
      )}
      <FormError problem={undoing.problem} />
    </section>
  )
}
