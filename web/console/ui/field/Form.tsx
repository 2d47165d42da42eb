/**
 * One form: what it asks is data, as in procedures. What is typed is kept until it is done, a refusal stands at its field, and Ctrl-S, Ctrl-Enter and the
 * button send alike.
 */
import { Button } from 'antd'
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { same } from '#contract/portal/merge'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { nameIn, pathsOf, type Question, type Questions } from '../../../shared/questions.ts'
import { useUndo } from '../undo.tsx'
import { Fields } from '../form/Fields.tsx'
import { Differing } from '../list/Differing.tsx'
import { Ask } from './Ask.tsx'
import type { Draft } from './draft.ts'
import { FormError } from './Field.tsx'
import { useSaveKey } from './first.ts'

type Below<Value> = { readonly [Name in keyof Value]?: string }

interface FormProps<Value, Done> {
  /** What the form is for, for who hears the page. */
  label?: string
  draft: Draft<Value>
  /** Questions, or groups of them with a title each. */
  asks: Questions<Value> | readonly { title: string; asks: Questions<Value> }[]
  /** Answers that can be sent as they are. */
  ready?: boolean
  action: { busy: boolean; problem: Problem | null }
  onSend: (answers: Value) => Promise<Done>
  /** Done, and nothing is left to type. */
  onDone?: (done: Done, answers: Value) => void
  /** What the button says. */
  act: string
  /** It cannot be taken back. */
  danger?: boolean
  /** What follows from it, a sentence each. */
  follows?: readonly (string | false)[]
  /** Asked once more before it is done, since nobody can take it back. */
  sure?: string | false | undefined
  /** Reads what is on record now: when somebody else has saved meanwhile, both stand side by side until the person has chosen. */
  readAgain?: () => Promise<Value>
  /** Closes the form; absent where it always stands open. */
  onLeave?: () => void
  /** Further buttons. @param send sends what is typed, with this put over it */
  renderMore?: (send: (over: Partial<Value>) => void) => ReactNode
  /** Offered once it waits for another person. */
  afterAsking?: ReactNode
  /** What else is asked or said, above the buttons. */
  children?: ReactNode
  /** Answers that `children` ask and whose faults they tell, and what each is called. */
  toldBelow?: Below<Value>
}

export function Form<Value extends object, Done>(props: FormProps<Value, Done>) {
  const {
    label,
    draft,
    asks,
    ready = true,
    action,
    onSend,
    onDone,
    act,
    danger = false,
    follows = [],
    sure = false,
    readAgain,
    onLeave,
    renderMore,
    afterAsking,
    children,
    toldBelow = {},
  } = props
  const t = useT()
  const tell = useUndo()
  const own = useRef<HTMLFormElement>(null)
  const [asking, setAsking] = useState(false)
  const [newer, setNewer] = useState<Value | null>(null)
  const { busy } = action
  const isStale = action.problem?.code === 'STALE_VERSION' && readAgain !== undefined
  const problem = isStale ? null : action.problem
  const isWaiting = problem?.code === 'AGREEMENT_NEEDED'
  const groups = Array.isArray(asks)
    ? (asks as readonly { title: string; asks: Questions<Value> }[])
    : [{ title: '', asks: asks as Questions<Value> }]
  // Whoever opened it goes on typing.
  useEffect(() => {
    if (onLeave) own.current?.querySelector<HTMLElement>('input, textarea')?.focus()
    // oxlint-disable-next-line react/exhaustive-deps -- once, when it appears
  }, [])
  useEffect(() => {
    if (problem) own.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  }, [problem])

  function send(over: Partial<Value> = {}) {
    if (!ready || busy || newer !== null || own.current?.reportValidity() === false) return
    if (sure === false) void run(over)
    else setAsking(true)
  }

  async function run(over: Partial<Value>) {
    const answers = { ...draft.value, ...over }
    try {
      const done = await onSend(answers)
      // A form that stays open is typed in while it is being sent.
      draft.clear(onLeave ? undefined : draft.value)
      onDone?.(done, answers)
    } catch (error) {
      const { code } = error as Problem
      // It is written down and waits for another person: nothing is left to type.
      if (code === 'AGREEMENT_NEEDED') draft.clear()
      if (code === 'STALE_VERSION' && readAgain !== undefined) setNewer(await readAgain())
    }
    setAsking(false)
  }
  useSaveKey(own, send)

  function submit(event: FormEvent) {
    event.preventDefault()
    send()
  }

  function leave() {
    const typed = draft.value
    draft.clear()
    onLeave?.()
    if (draft.changed) tell(t('console.draft.dropped'), () => draft.set(typed))
  }

  if (isWaiting) {
    return (
      <>
        <FormError problem={problem} />
        <div className="buttons">
          {afterAsking}
          {onLeave && <Button onClick={onLeave}>{t('console.close')}</Button>}
        </div>
      </>
    )
  }
  return (
    <form ref={own} className="member-form" aria-label={label} onSubmit={submit} noValidate>
      {newer !== null && (
        <Newer
          asks={Object.assign({}, ...groups.map((group) => group.asks)) as Questions<Value>}
          below={toldBelow}
          mine={draft.value}
          theirs={newer}
          onChoose={(chosen) => {
            draft.set({ ...chosen, version: (newer as { version?: number }).version })
            setNewer(null)
          }}
        />
      )}
      {groups.map((group) => (
        <fieldset key={group.title}>
          {group.title !== '' && <legend>{group.title}</legend>}
          <Fields asks={group.asks} value={draft.value} change={draft.change} wrong={(name) => problem?.of(`body.${name}`)} />
        </fieldset>
      ))}
      {children}
      {follows.length > 0 && (
        <section className="inset" aria-label={t('console.follows')}>
          <h3>{t('console.follows')}</h3>
          <ul className="effects points">{follows.map((sentence) => sentence !== false && <li key={sentence}>{sentence}</li>)}</ul>
        </section>
      )}
      <FormError
        problem={problem}
        except={[...Object.keys(toldBelow).map((name) => `body.${name}`), ...groups.flatMap((group) => pathsOf(group.asks))]}
      />
      {asking && ready && sure !== false ? (
        <Ask
          label={label ?? act}
          act={act}
          keep={t('console.change.lookAgain')}
          busy={busy}
          onAct={() => void run({})}
          onKeep={() => setAsking(false)}
        >
          <p>{sure}</p>
        </Ask>
      ) : (
        <div className="buttons sticky">
          <Button htmlType="submit" type="primary" danger={danger} loading={busy} disabled={!ready || newer !== null}>
            {sure === false ? act : `${label ?? act}…`}
          </Button>
          {renderMore?.(send)}
          {onLeave && <Button onClick={leave}>{t('console.cancel')}</Button>}
          {draft.changed && <span className="quiet">{t('console.draft.kept')}</span>}
        </div>
      )}
    </form>
  )
}

interface NewerProps<Value> {
  asks: Questions<Value>
  below: Below<Value>
  mine: Value
  theirs: Value
  onChoose: (chosen: Value) => void
}

/** What somebody else has saved meanwhile, beside what was typed. */
function Newer<Value extends object>({ asks, below, mine, theirs, onChoose }: NewerProps<Value>) {
  const t = useT()
  /** An answer as it is read; what has a field of its own goes by its name. */
  function inWords(answer: unknown, question?: Question<Value>): string {
    if (typeof answer === 'boolean') return t(answer ? 'console.yes' : 'console.no')
    if (Array.isArray(answer)) return answer.map((each) => inWords(each)).join('\n')
    if (typeof answer === 'object' && answer !== null) {
      const { name, title, text } = answer as { name?: string; title?: string; text?: string }
      return [name, title, text].filter(Boolean).join('\n')
    }
    if (typeof answer !== 'string' || answer === '') return ''
    return question?.type === 'one of' ? nameIn(question, answer) : answer
  }
  const fields = Object.entries<Question<Value> | string | false | undefined>({ ...asks, ...below }).flatMap(([key, asked]) => {
    if (!asked) return []
    const [name, question] = typeof asked === 'string' ? [asked] : [asked.label, asked]
    const [own, other] = [mine, theirs].map((of) => inWords(of[key as keyof Value], question)) as [string, string]
    const isSame = own === other && (question !== undefined || same(mine[key as keyof Value], theirs[key as keyof Value]))
    return isSame ? [] : [{ key, name, mine: own, theirs: other }]
  })
  return <Differing fields={fields} onKeepMine={() => onChoose(mine)} onTake={() => onChoose(theirs)} />
}
