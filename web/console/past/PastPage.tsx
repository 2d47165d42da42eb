/** 历史办件: an office's closed cases from a sheet. It is read here, tried on the platform, and brought in only once somebody has seen what each row does. */
import { Button } from 'antd'
import { useRef, useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { mostPastRows, putPastCases } from '#contract/past'
import { answersIn, headOf, inParts, type SheetRow } from '#procedures'
import { pastColumns, repeatedIn } from '#procedures/services'
import { call, Problem } from '../../shared/client.ts'
import { newId } from '../../shared/device.ts'
import { useSay, useT } from '../../shared/i18n.ts'
import { useWork } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { keepFile } from '../../shared/takeAway.ts'
import { Refusal } from '../field/Field.tsx'
import { SheetChoice } from '../field/SheetChoice.tsx'
import { readWorkbook, writeWorkbook } from '../field/workbook.ts'
import { Mark } from '../list/Mark.tsx'
import { type Column, Rows } from '../list/Rows.tsx'
import { Sheets } from './Sheets.tsx'
import './words.ts'

type Verdict = ReturnsOf<typeof putPastCases>['verdicts'][number]
/** `done`: it was brought in a moment ago. */
type Judged = Pick<Verdict, 'faults'> & { verdict: Verdict['verdict'] | 'done'; row: SheetRow }

const tones = { done: 'ok', added: 'accent', same: 'calm', wrong: 'bad' } as const
const verdicts = ['done', 'added', 'same', 'wrong'] as const
/** The file to mend has all of them. */
const mostShown = 300

const heads = Object.values(pastColumns).map(headOf)
const widths = [22, 30, 12, 22, 12, 12, 10, 22]
const textOf = ({ answers }: SheetRow, key: string) => (answers[key] as string | undefined) ?? ''

export function PastPage() {
  const t = useT()
  const say = useSay()
  const columns = useColumns()
  const organisationId = useSession().post?.organisationId ?? ''
  const [sheet, setSheet] = useState<{ id: string; name: string; judged: readonly Judged[] }>()
  const [far, setFar] = useState<{ done: number; of: number; minutes: number }>()
  const isStopped = useRef(false)

  /** Part by part. What has arrived stays; sent again, nothing is written down twice. */
  async function send(batchId: string, name: string, rows: readonly SheetRow[], trial: boolean, heard: (part: Judged[]) => void) {
    const began = Date.now()
    let done = 0
    for (const part of inParts(rows, mostPastRows)) {
      if (isStopped.current) return
      setFar({
        done,
        of: rows.length,
        minutes: done === 0 ? 0 : Math.ceil((((Date.now() - began) / done) * (rows.length - done)) / 60_000),
      })
      const body = { trial, name, rows: part.map(({ line, answers }) => ({ line, answers })) }
      const answer = await call(putPastCases, { params: { organisationId, batchId }, body })
      heard(answer.verdicts.flatMap((verdict, n) => (part[n] === undefined ? [] : { ...verdict, row: part[n] })))
      done += part.length
    }
  }

  async function tryFile(file: File) {
    setSheet(undefined)
    const unread = (words: string) => new Problem('INVALID', 400, words)
    const cells = (await readWorkbook(file))?.[0]?.data
    if (cells === undefined) throw unread(t('console.registers.notExcel'))
    const { rows, lacks } = answersIn(pastColumns, cells)
    if (lacks.length > 0) throw unread(t('past.lacks', { columns: lacks.join('、') }))
    if (rows.length === 0) throw unread(t('console.registers.noRows'))
    // The platform judges a part at a time, and cannot know what an earlier one has said.
    const repeated = repeatedIn(rows)
    const judged = rows.flatMap((row, n): Judged[] => (repeated[n]?.length ? [{ verdict: 'wrong', faults: repeated[n], row }] : []))
    const once = rows.filter((_row, n) => repeated[n]?.length === 0)
    const [id, name] = [newId(), file.name.slice(-120)]
    await send(id, name, once, true, (part) => judged.push(...part))
    if (!isStopped.current) setSheet({ id, name, judged: judged.toSorted((a, b) => a.row.line - b.row.line) })
  }

  const those = (verdict: Judged['verdict']) => sheet?.judged.filter((each) => each.verdict === verdict) ?? []

  async function bringIn({ id, name }: NonNullable<typeof sheet>) {
    const rows = those('added').map(({ row }) => row)
    await send(id, name, rows, false, (part) => {
      // What is the `same` now had arrived, and its answer was lost.
      const now = new Map(part.map((one): [SheetRow, Judged] => [one.row, one.verdict === 'wrong' ? one : { ...one, verdict: 'done' }]))
      setSheet((before) => before && { ...before, judged: before.judged.map((one) => now.get(one.row) ?? one) })
    })
  }

  const working = useWork((work: () => Promise<void>) => {
    isStopped.current = false
    setFar(undefined)
    return work()
  })
  const begin = (work: () => Promise<void>) => void working.run(work).catch(() => {})

  const [wrong, toAdd] = [those('wrong'), those('added').length]
  function keepWrong() {
    const results: Partial<Record<string, { zh: string }>> = pastColumns.result.options
    const rows = wrong.map(({ row, faults }) => [
      ...Object.keys(pastColumns).map((key) => (key === 'result' ? results[textOf(row, key)]?.zh : undefined) ?? textOf(row, key)),
      String(row.line),
      faults.map(({ column, says }) => `${column}：${say(says)}`).join('；'),
    ])
    void writeWorkbook(t('past.toMend'), [[...heads, t('past.lineThen'), t('past.fault')], ...rows], [...widths, 10, 80]).then(keepFile)
  }

  return (
    <div className="page stack past">
      <p>{t('past.about')}</p>
      <p className="quiet">{t('past.how')}</p>
      <SheetChoice isNext={toAdd === 0} disabled={working.busy} onFile={(file) => begin(() => tryFile(file))}>
        <Button onClick={() => void writeWorkbook(t('past.templateName'), [heads], widths).then(keepFile)}>{t('past.template')}</Button>
      </SheetChoice>
      <Refusal problem={working.problem} />
      <p role="status" className="buttons">
        {working.busy && !sheet && t(far ? 'past.trying' : 'past.reading')}
        {verdicts.map(
          (verdict) =>
            those(verdict).length > 0 && (
              <Mark key={verdict} tone={tones[verdict]}>
                {t(`past.count.${verdict}`, { n: those(verdict).length })}
              </Mark>
            ),
        )}
      </p>
      {working.busy && far && (
        <div className="buttons">
          <progress value={far.done} max={far.of} aria-label={t('console.page.past')} />
          <span className="quiet">{t(far.minutes === 0 ? 'past.far' : 'past.farWithTime', far)}</span>
          <Button onClick={() => void (isStopped.current = true)}>{t('past.stop')}</Button>
        </div>
      )}
      {!working.busy && sheet && toAdd + wrong.length > 0 && (
        <div className="buttons">
          {toAdd > 0 && (
            <Button type="primary" onClick={() => begin(() => bringIn(sheet))}>
              {t(those('done').length > 0 ? 'past.goOn' : 'past.bringIn', { n: toAdd })}
            </Button>
          )}
          {wrong.length > 0 && <Button onClick={keepWrong}>{t('past.keepWrong', { n: wrong.length })}</Button>}
        </div>
      )}
      <Sheets organisationId={organisationId} disabled={working.busy} onUndone={() => setSheet(undefined)} />
      {wrong.length > 0 && (
        <section>
          <h2>{t('past.toMend')}</h2>
          <Rows label={t('past.toMend')} rows={wrong.slice(0, mostShown)} idOf={({ row }) => String(row.line)} columns={columns} />
          {wrong.length > mostShown && <p className="quiet">{t('past.onlyFirst', { n: mostShown })}</p>}
        </section>
      )}
    </div>
  )
}

function useColumns(): Column<Judged>[] {
  const t = useT()
  const say = useSay()
  return [
    { key: 'line', title: t('console.registers.line'), number: true, cell: ({ row }) => row.line },
    ...(['former', 'name'] as const).map((key): Column<Judged> => {
      return { key, title: say(pastColumns[key].words), cell: ({ row }) => textOf(row, key) || '—' }
    }),
    {
      key: 'faults',
      title: t('past.fault'),
      cell: ({ faults }) =>
        faults.map(({ column, says }) => (
          <p key={`${column} ${says.zh}`}>
            <b>{column}</b> {say(says)}
          </p>
        )),
    },
  ]
}
