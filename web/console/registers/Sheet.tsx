/** Many entries from a sheet of Excel: read here, tried on the platform, and written down only once somebody has seen what each row does. */
import { Button } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { listBatches, mostRows, putEntries, undoEntries } from '#contract/registers'
import { answersIn, inParts, type SheetRow, nameField } from '#procedures'
import { call } from '../../shared/client.ts'
import { showDay } from '../../shared/dates.ts'
import { newId } from '../../shared/device.ts'
import { useLanguage, useSay, useT } from '../../shared/i18n.ts'
import { useAction, useOperation, useWork } from '../../shared/query.ts'
import { Refusal } from '../field/Field.tsx'
import { SheetChoice } from '../field/SheetChoice.tsx'
import { readWorkbook } from '../field/workbook.ts'
import { useUndo } from '../frame/undo.tsx'
import { Mark } from '../list/Mark.tsx'
import { type Column, Rows } from '../list/Rows.tsx'
import { fieldsOf, type Register } from './register.ts'

interface SheetProps {
  organisationId: string
  register: Register
}

type Verdict = ReturnsOf<typeof putEntries>['verdicts'][number]
interface Judged extends Verdict {
  row: SheetRow
}

const tones = { added: 'ok', changed: 'accent', same: 'calm', newer: 'wait', wrong: 'bad' } as const
const verdicts = ['wrong', 'newer', 'added', 'changed', 'same'] as const

export function Sheet({ organisationId, register }: SheetProps) {
  const t = useT()
  const tell = useUndo()
  const columns = useColumns(register)
  const twice = t('console.registers.twice')
  const [batchId, setBatchId] = useState(newId)
  const [read, setRead] = useState<{ judged: Judged[]; asks: string[]; unknown: string[] }>()
  const [amiss, setAmiss] = useState<string>()
  const params = { organisationId, register: register.code }

  /** Long sheets go in parts; sent again, nothing is written down twice. */
  const sending = useWork(async ({ rows, ...sent }: { rows: SheetRow[]; asks: string[]; trial: boolean }): Promise<Judged[]> => {
    const named = nameField({ fields: fieldsOf(register) })
    const nameOf = ({ answers, unit }: SheetRow) => `${unit} ${String(answers[named])}`
    const first = new Map(rows.map((row) => [nameOf(row), row] as const).toReversed())
    // The platform judges a part at a time, and cannot know what an earlier one has said.
    const judged: Judged[] = rows.flatMap((row) =>
      first.get(nameOf(row)) === row ? [] : [{ verdict: 'wrong', why: { zh: twice, en: twice }, row }],
    )
    const once = rows.filter((row) => first.get(nameOf(row)) === row)
    for (const part of inParts(once, mostRows)) {
      const body = { ...sent, rows: part.map(({ line: _line, ...row }) => row) }
      const answer = await call(putEntries, { params: { ...params, batchId }, body })
      judged.push(...answer.verdicts.flatMap((verdict, n) => (part[n] === undefined ? [] : { ...verdict, row: part[n] })))
    }
    return judged
  })

  async function open(file: File) {
    setRead(undefined)
    setAmiss(undefined)
    const sheet = (await readWorkbook(file))?.[0]?.data
    if (sheet === undefined) return setAmiss(t('console.registers.notExcel'))
    const { rows, asks, lacks, unknown } = answersIn(fieldsOf(register), sheet)
    if (lacks.length > 0) return setAmiss(t('console.registers.lacks', { columns: lacks.join('、') }))
    if (rows.length === 0) return setAmiss(t('console.registers.noRows'))
    await sending.run({ rows, asks, trial: true }).then(
      (judged) => setRead({ judged, asks, unknown }),
      () => {},
    )
  }

  const count = (verdict: Verdict['verdict']) => read?.judged.filter((each) => each.verdict === verdict).length ?? 0
  const some = count('added') + count('changed')

  /** @param over also what was changed since the sheet was made */
  async function write(over: boolean) {
    if (read === undefined) return
    const rows = read.judged.flatMap(({ verdict, row }) => {
      const { version: _version, ...held } = row
      return verdict === 'added' || verdict === 'changed' ? [row] : over && verdict === 'newer' ? [held] : []
    })
    let judged: Judged[]
    try {
      judged = await sending.run({ rows, asks: read.asks, trial: false })
    } catch {
      // Said above the rows.
      return
    }
    tell(t('console.registers.sheetDone', { count: judged.filter(({ verdict }) => verdict === 'added' || verdict === 'changed').length }))
    setRead(undefined)
    setBatchId(newId())
  }

  return (
    <div className="stack">
      <p>{t('console.registers.sheetHow')}</p>
      <SheetChoice key={batchId} isNext={!read} disabled={sending.busy} onFile={(file) => void open(file)} />
      {amiss !== undefined && (
        <p className="refusal" role="alert">
          {amiss}
        </p>
      )}
      <Refusal problem={sending.problem} />
      {read && (
        <>
          <p role="status">
            {verdicts
              .filter((verdict) => count(verdict) > 0)
              .map((verdict) => t(`console.registers.count.${verdict}`, { count: count(verdict) }))
              .join('，')}
          </p>
          {read.unknown.length > 0 && <p className="quiet">{t('console.registers.leftOut', { columns: read.unknown.join('、') })}</p>}
          <div className="buttons">
            <Button type="primary" disabled={some === 0} loading={sending.busy} onClick={() => void write(false)}>
              {t('console.registers.writeAll', { count: some })}
            </Button>
            {count('newer') > 0 && (
              <Button loading={sending.busy} onClick={() => void write(true)}>
                {t('console.registers.writeOver', { count: count('newer') })}
              </Button>
            )}
          </div>
          <Rows
            label={t('console.registers.sheetIn')}
            rows={read.judged.toSorted((a, b) => verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict))}
            idOf={({ row }) => String(row.line)}
            columns={columns}
          />
        </>
      )}
      {!read && <Latest {...params} />}
    </div>
  )
}

function useColumns(register: Register): Column<Judged>[] {
  const t = useT()
  const say = useSay()
  const [name = ''] = Object.keys(register.fields)
  return [
    { key: 'line', title: t('console.registers.line'), number: true, cell: ({ row }) => row.line },
    { key: 'name', title: t('console.registers.name'), cell: ({ row }) => (row.answers[name] as string | undefined) ?? '—' },
    { key: 'unit', title: t('console.registers.whose'), cell: ({ row }) => row.unit || '—' },
    {
      key: 'verdict',
      title: t('console.registers.verdict'),
      cell: ({ verdict, why }) => <Mark tone={tones[verdict]}>{why === null ? t(`console.registers.says.${verdict}`) : say(why)}</Mark>,
    },
  ]
}

/** The latest sheets, to be taken back. */
function Latest(params: { organisationId: string; register: string }) {
  const t = useT()
  const language = useLanguage()
  const tell = useUndo()
  const { data } = useOperation(listBatches, { params })
  const undoing = useAction(undoEntries)
  if (data === undefined || data.items.length === 0) return null
  return (
    <section aria-label={t('console.registers.latest')}>
      <h3>{t('console.registers.latest')}</h3>
      <ul className="plain">
        {data.items.map(({ id, on, byName, rows }) => (
          <li key={id}>
            {[showDay(on, language), byName, t('console.registers.total', { count: rows })].join(' · ')}{' '}
            <Button
              type="link"
              disabled={undoing.busy}
              onClick={() => {
                undoing.run({ params: { ...params, batchId: id } }).then(
                  ({ undone, kept }) => tell(t(kept === 0 ? 'console.registers.undone' : 'console.registers.undoneSome', { undone, kept })),
                  () => {},
                )
              }}
            >
              {t('console.registers.undo')}
            </Button>
          </li>
        ))}
      </ul>
      <Refusal problem={undoing.problem} />
    </section>
  )
}
