/** Imports service items from a workbook. The server does a dry run, and the user sees the effect of each row before submitting. */
import { useState } from 'react'
import { mostItemRows, mostItems, readAmendmentFile, tryAmendment } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { groupRowsByItem, formatWorkbookError, type ItemRow, splitItemsIntoBatches } from '#procedures/services'
import { call, Problem } from '../../../../shared/client.ts'
import { dynamicKey, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { SpreadsheetInput } from '../../../ui/field/SpreadsheetInput.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { CatalogueAmendmentForm } from './CatalogueAmendmentForm.tsx'

type Verdict = ReturnsOf<typeof tryAmendment>['verdicts'][number]

const tones = { wrong: 'bad', added: 'ok', changed: 'accent', same: 'calm' } as const
const verdicts = ['wrong', 'added', 'changed', 'same'] as const

export function ItemWorkbookImport({ agencyId }: { agencyId: string }) {
  const t = useT()
  const [progress, setProgress] = useState<{ done: number; of: number }>()
  const [preview, setPreview] = useState<{ judged: Verdict[]; items: ItemRow[][] }>()

  const dryRun = useAsyncAction(async (file: File) => {
    const invalidFile = (message: string) => new Problem('INVALID', 400, message)
    const { rows, lacks } = await call(readAmendmentFile, { params: { agencyId }, body: file })
    if (lacks.length > 0) throw invalidFile(t('catalogue.lacks', { lacks: lacks.join('、') }))
    const all = groupRowsByItem(rows)
    if (all.length === 0) throw invalidFile(t('catalogue.noRows'))
    const judged: Verdict[] = []
    for (const part of splitItemsIntoBatches(all, mostItems, mostItemRows)) {
      setProgress({ done: judged.length, of: all.length })
      judged.push(...(await call(tryAmendment, { params: { agencyId }, body: { rows: part } })).verdicts)
    }
    setPreview({ judged, items: all.filter((_rows, n) => ['added', 'changed'].includes(judged[n]?.verdict ?? '')) })
  })

  function open(file: File) {
    setPreview(undefined)
    setProgress(undefined)
    dryRun.run(file).catch(() => {})
  }

  const withVerdict = (verdict: Verdict['verdict']) => preview?.judged.filter((each) => each.verdict === verdict) ?? []
  return (
    <div className="stack">
      <p>{t('catalogue.sheetHow')}</p>
      <SpreadsheetInput isNext={!preview} disabled={dryRun.busy} onFile={open} />
      <FormError problem={dryRun.problem} />
      <p role="status">
        {dryRun.busy && !preview && (progress ? t('catalogue.trying', progress) : t('shared.loading'))}
        {verdicts
          .filter((verdict) => withVerdict(verdict).length > 0)
          .map((verdict) => t(`catalogue.count.${verdict}`, { n: withVerdict(verdict).length }))
          .join(' · ')}
      </p>
      {preview && (
        <ul className="plain catalogue-entries" aria-label={t('catalogue.verdicts')}>
          {verdicts
            .slice(0, -1)
            .flatMap((verdict) => withVerdict(verdict).map((each) => <VerdictItem key={`${each.line} ${each.code}`} {...each} />))}
        </ul>
      )}
      {preview && preview.items.length > 0 && (
        <CatalogueAmendmentForm agencyId={agencyId} items={preview.items} act={t('catalogue.handInAll', { n: preview.items.length })}>
          {withVerdict('wrong').length > 0 && <p className="quiet">{t('catalogue.leftOut', { n: withVerdict('wrong').length })}</p>}
        </CatalogueAmendmentForm>
      )}
    </div>
  )
}

function VerdictItem({ line, code, name, verdict, difference, faults }: Verdict) {
  const t = useT()
  const localize = useLocalize()
  return (
    <li>
      <p className="apart">
        <span>
          <b>{name || code}</b> <span className="quiet">{t('catalogue.line', { line })}</span>
        </span>
        <StatusBadge tone={tones[verdict]}>{t(dynamicKey(`catalogue.says.${verdict}`))}</StatusBadge>
      </p>
      <ul className="points">
        {[...faults.map(formatWorkbookError), ...difference].map((one) => (
          <li key={one.zh}>{localize(one)}</li>
        ))}
      </ul>
    </li>
  )
}
