/** Selects several learners and acts on them in parts, with progress and a message for each refusal. */
import { Checkbox } from 'antd'
import { type ReactElement, useState } from 'react'
import { type BatchResult, learnerBatchSize } from '#contract/education/classes'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'

export interface Person {
  memberId: string
  name: string
}

/** Returns the selected people and a table column of checkboxes. The selection outlives a change of `rows`, such as a search. */
export function useSelection(rows: readonly Person[]): { selected: Person[]; clear: () => void; column: ListColumn<Person> } {
  const t = useT()
  const [selected, setSelected] = useState<Person[]>([])
  const has = ({ memberId }: Person) => selected.some((each) => each.memberId === memberId)
  const toggle = (people: readonly Person[], isOn: boolean) =>
    setSelected([...selected.filter((each) => !people.some(({ memberId }) => memberId === each.memberId)), ...(isOn ? people : [])])
  const column: ListColumn<Person> = {
    key: 'selection',
    exportAs: {},
    title: (
      <Checkbox checked={rows.length > 0 && rows.every(has)} onChange={({ target }) => toggle(rows, target.checked)}>
        {t('classes.chooseAll')}
      </Checkbox>
    ),
    cell: (row) => (
      <Checkbox
        aria-label={t('classes.chooseNamed', { name: row.name })}
        checked={has(row)}
        onClick={(event) => event.stopPropagation()}
        onChange={({ target }) => toggle([row], target.checked)}
      />
    ),
  }
  return { selected, clear: () => setSelected([]), column }
}

type Send = (memberIds: string[]) => Promise<BatchResult>

export function useBatch(): { run: (people: readonly Person[], send: Send) => Promise<void>; busy: boolean; report: ReactElement } {
  const t = useT()
  const [{ people, results }, setState] = useState({ people: [] as readonly Person[], results: [] as BatchResult['items'] })
  const action = useAsyncAction(async ([all, send]: [readonly Person[], Send]) => {
    let done: BatchResult['items'] = []
    setState({ people: all, results: done })
    for (let first = 0; first < all.length; first += learnerBatchSize) {
      done = [...done, ...(await send(all.slice(first, first + learnerBatchSize).map(({ memberId }) => memberId))).items]
      setState({ people: all, results: done })
    }
  })
  const refused = results.filter(({ isDone }) => !isDone)
  const report = (
    <div role="status">
      {action.busy
        ? t('classes.progress', { done: results.length, total: people.length })
        : results.length > 0 && t('classes.batchDone', { count: results.length - refused.length })}
      {refused.map(({ memberId, message }) => (
        <p key={memberId} className="bad">{`${people.find((each) => each.memberId === memberId)?.name}：${t(message)}`}</p>
      ))}
      <FormError problem={action.problem} />
    </div>
  )
  return { run: (all, send) => action.run([all, send]).catch(() => {}), busy: action.busy, report }
}
