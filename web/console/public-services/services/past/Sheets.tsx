import { Button } from 'antd'
import { useState } from 'react'
import { listPastSheets, undoPastSheet } from '#contract/public-services/pastCases'
import { call } from '../../../../shared/client.ts'
import { showDay } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { Ask } from '../../../ui/field/Ask.tsx'
import { FormError } from '../../../ui/field/Field.tsx'
import { useUndo } from '../../../ui/undo.tsx'

/** Lists the imported spreadsheets of past cases, each with a button to undo the import. */
export function Sheets({ organisationId }: { organisationId: string }) {
  const t = useT()
  const language = useLanguage()
  const tell = useUndo()
  const sheets = useOperation(listPastSheets, { params: { organisationId } }).data?.items ?? []
  const [asked, ask] = useState<{ id: string; name: string; cases: number }>()
  const undoing = useAsyncAction(async (sheet: NonNullable<typeof asked>) => {
    for (let left = sheet.cases; left > 0;) {
      ask({ ...sheet, cases: left })
      left = (await call(undoPastSheet, { params: { organisationId, batchId: sheet.id } })).left
    }
    ask(undefined)
    tell(t('past.undone', { n: sheet.cases }))
  })
  if (sheets.length === 0) return null
  return (
    <section aria-label={t('past.sheets')}>
      <h2>{t('past.sheets')}</h2>
      <ul className="plain">
        {sheets.map(({ id, name, on, byName, cases }) => (
          <li key={id}>
            <b>{name}</b> <span className="quiet">{[t('past.cases', { n: cases }), showDay(on, language), byName].join(' · ')}</span>
            <Button type="link" disabled={undoing.busy} onClick={() => ask({ id, name, cases })}>
              {t('past.undo')}
            </Button>
          </li>
        ))}
      </ul>
      {asked && (
        <Ask
          label={t('past.undo')}
          act={t('past.undoSure', { n: asked.cases })}
          keep={t('console.cancel')}
          busy={undoing.busy}
          onAct={() => void undoing.run(asked).catch(() => {})}
          onKeep={() => ask(undefined)}
        >
          {t('past.undoMeans', { name: asked.name })}
        </Ask>
      )}
      <FormError problem={undoing.problem} />
    </section>
  )
}
