/** After a save fails with STALE_VERSION, shows what the other user changed and merges it into the form. */
import { type ReactNode, useState } from 'react'
import type { Problem } from '../client.ts'
import { translate, useT } from '../i18n.ts'
import { type Edit, optionLabel, type Question } from '../questions.ts'
import { type ConflictRow, ConflictTable } from './ConflictTable.tsx'
import { type Edits, listTheirChanges, mergeEdits } from './mergeEdits.ts'

/** A field whose parts are compared and merged one by one. See `byRow`. */
export interface MergedField<Field> {
  listChanges(edits: Edits<Field>): ConflictRow[]
  merge(edits: Edits<Field>, winner: 'mine' | 'theirs'): Field
}

const isMerged = (field: unknown): field is MergedField<unknown> => typeof field === 'object' && field !== null && 'merge' in field

/** How a conflict names each field: by its question, a label, or a label with a function that words a value. */
export type ConflictLabels<Value> = {
  readonly [Name in keyof Value]?:
    | Question<Value>
    | string
    | { label: string; format: (value: Value[Name]) => string }
    | MergedField<Value[Name]>
    | false
    | undefined
}

/** Words a value without help from its field. An object is shown by its name, title and text. */
function formatValue(value: unknown): string {
  if (typeof value === 'boolean') return translate(value ? 'formFields.conflict.yes' : 'formFields.conflict.no')
  if (Array.isArray(value)) return value.map(formatValue).join('\n')
  if (typeof value === 'object' && value !== null) {
    const { name, title, text } = value as { name?: unknown; title?: unknown; text?: unknown }
    return [name, title, text].map(formatValue).filter(Boolean).join('\n')
  }
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

function formatField(field: object | string, value: unknown): string {
  if (typeof field === 'string') return formatValue(value)
  if ('format' in field) return (field.format as (value: unknown) => string)(value)
  const question = field as Question<object>
  if (question.type === 'password') return value === '' ? '' : '••••••'
  return question.type === 'one of' && typeof value === 'string' && value !== '' ? optionLabel(question, value) : formatValue(value)
}

interface EditConflictProps<Value> {
  /** Its values must include `version`, and its `saved` values must follow the query that loads them. */
  edit: Pick<Edit<Value>, 'value' | 'base' | 'saved' | 'rebase'>
  labels: ConflictLabels<Value>
  problem: Problem | null | undefined
  /** The form's usual error message. It is hidden during and after a conflict. */
  children?: ReactNode
}

const versionIn = (values: object): unknown => (values as { version?: unknown }).version

export function EditConflict<Value extends object>({ edit, labels, problem, children }: EditConflictProps<Value>) {
  const t = useT()
  const [resolved, setResolved] = useState<Problem>()
  if (problem && problem === resolved) return null
  if (problem?.code !== 'STALE_VERSION' || versionIn(edit.value) === versionIn(edit.saved)) return children
  const edits = { base: edit.base, mine: edit.value, theirs: edit.saved }
  const changes = listTheirChanges(edits)
  const editsOf = (key: keyof Value & string) => ({ base: edits.base?.[key], mine: edits.mine[key], theirs: edits.theirs[key] })
  const rows = changes.flatMap(({ key, isMineToo }): ConflictRow[] => {
    const field = labels[key]
    if (!field) return []
    if (isMerged(field)) return field.listChanges(editsOf(key)).map((row) => ({ ...row, key: `${key}.${row.key}` }))
    const format = (values: Value) => formatField(field, values[key])
    const name = typeof field === 'string' ? field : (field as { label: string }).label
    return [{ key, name, mine: isMineToo ? format(edits.mine) : null, theirs: format(edits.theirs) }]
  })
  const unlabelled = changes.filter(({ key }) => !labels[key])
  const changed = t('formFields.conflict.changed')
  const other = {
    key: '',
    name: t('formFields.conflict.other'),
    mine: unlabelled.some(({ isMineToo }) => isMineToo) ? changed : null,
    theirs: changed,
  }
  const resolve = (winner: 'mine' | 'theirs') => {
    const merged = mergeEdits(edits, winner)
    for (const { key } of changes) {
      const field = labels[key]
      if (isMerged(field)) Object.assign(merged, { [key]: field.merge(editsOf(key), winner) })
    }
    edit.rebase(merged, edit.saved)
    setResolved(problem)
  }
  return (
    <ConflictTable
      fields={unlabelled.length > 0 ? [...rows, other] : rows}
      onKeepMine={() => resolve('mine')}
      onTake={() => resolve('theirs')}
    />
  )
}
