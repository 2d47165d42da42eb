/** Door check page (门口核验): scans and verifies a pass offline. The user decides whether to admit the holder; the page never does. */
import { type ChangeEvent, type FormEvent, useEffect, useRef, useState } from 'react'
import { putDoorCheck } from '#contract/party-life/passes'
import { type Trust, type Verdict, verify } from '#pass'
import { showMoment, showTime } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { type KeptTrust, useTrust } from '../../../../shared/party-life/floating/trust.ts'
import { VerdictCard } from '../../../../shared/party-life/floating/VerdictCard.tsx'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Loading } from '../../../../shared/states.tsx'
import { Camera } from '../../../../shared/code/Camera.tsx'
import { useCameraWords } from '../../../portal/sync/carry/useCameraWords.ts'
import { readPicture } from '../../../../shared/code/readPicture.ts'
import '../../../portal/sync/carry/carry.css'
import { type Gathering, type GatheringPath, may, pathOf } from '../../meetings/meeting/gathering.ts'
import { WithGathering } from '../../meetings/meeting/WithGathering.tsx'
import { useRefused } from '../../../portal/sync/useRefused.ts'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/Wrong.tsx'
import { type Check, dropCheck, keepCheck, whoIn } from './checks.ts'
import { platformNow } from './copy.ts'
import { Checks, decisionOf, useLocal } from './DoorChecks.tsx'
import './pass.css'

/** After a decision, the camera ignores the same pass for this long, because its holder is still walking past. */
const passingMilliseconds = 15_000
/** Text longer than this cannot be a pass and is truncated before sending. */
const mostLetters = 1200

export function Door(path: GatheringPath) {
  const t = useT()
  const { post } = useSession()
  return (
    <WithGathering {...path} title={t('mobile.door.title')}>
      {(gathering) => (
        <Page title={t('mobile.door.title')} back={pathOf(gathering)}>
          <p className="lead">{gathering.title}</p>
          {!may(post, 'write:gathering', gathering.organisationId) ? (
            <p className="nothing">{t('mobile.door.notYours')}</p>
          ) : gathering.may.includes('callRoll') ? (
            <Checking gathering={gathering} />
          ) : (
            <p className="nothing">{t('mobile.door.closed')}</p>
          )}
        </Page>
      )}
    </WithGathering>
  )
}

interface Seen {
  id: string
  text: string
  verdict: Verdict
  name: string
  note: string
}

/** Matches the number printed on a pass or letter, which the holder may read out. */
const isNumber = (text: string) => /^\s*Z?\d{6}-?\d{4}-?\d{4}\s*$/i.test(text)

function Checking({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const cameraWords = useCameraWords()
  const kept = useTrust()
  const { trust } = kept
  const { organisationId, id: gatheringId } = gathering
  const [scanning, setScanning] = useState(false)
  const [seen, setSeen] = useState<Seen>()
  const [done, setDone] = useState<Check>()
  const [trouble, setTrouble] = useState('')
  const [, redraw] = useState(0)
  const reading = useRef(false)
  const { run, problem } = useAction(putDoorCheck)
  const refused = useRefused(putDoorCheck, { gatheringId })

  async function take(text: string, byCamera: boolean) {
    if (reading.current || trust === null || text.trim() === '') return
    reading.current = true
    try {
      const verdict = await verify(text, trust, platformNow())
      const { copyId } = whoIn(verdict)
      const passing = byCamera && done !== undefined && copyId === done.copyId && Date.now() - Date.parse(done.at) < passingMilliseconds
      if (passing) return
      setTrouble('')
      setDone(undefined)
      // Retrying a rejected check reuses its ID.
      const again = refused?.body.presented === text.slice(0, mostLetters)
      const { name = '', note = '' } = again ? refused.body : {}
      setSeen({ id: again ? refused.params.checkId : newId(), text, verdict, name, note })
    } finally {
      reading.current = false
    }
  }

  function decide(admitted: boolean, name: string, note: string) {
    if (seen === undefined) return
    const { id, text, verdict } = seen
    const who = whoIn(verdict)
    const check: Check = { id, ...who, name: who.name || name, admitted, at: new Date().toISOString() }
    keepCheck(gatheringId, check)
    setDone(check)
    setSeen(undefined)
    const body = { presented: text.slice(0, mostLetters), deviceAt: check.at, admitted, name, note }
    // The check is stored at once and sent in the background, so that people at the door never wait for the network.
    run({ params: { organisationId, gatheringId, checkId: id }, body }).then(
      () => redraw((n) => n + 1),
      () => {
        dropCheck(gatheringId, id)
        setDone(undefined)
      },
    )
  }

  if (trust === null) return <TrustLine kept={kept} />
  if (seen !== undefined)
    return (
      <Decision key={seen.id} seen={seen} gatheringId={gatheringId} trust={trust} onDecide={decide} onBack={() => setSeen(undefined)} />
    )
  return (
    <>
      {done !== undefined && <DoneLine check={done} />}
      {refused === undefined ? (
        <ErrorMessage problem={problem} />
      ) : (
        <section className="card late-edge" role="alert">
          <p>{refused.problem.message}</p>
          <button type="button" className="button small" onClick={() => void take(refused.body.presented, false)}>
            {t('mobile.door.again')}
          </button>
        </section>
      )}
      {scanning ? (
        <section className="card">
          <Camera words={cameraWords} onText={(text) => void take(text, true)} />
          <button type="button" className="button outline wide" onClick={() => setScanning(false)}>
            {t('mobile.door.stop')}
          </button>
        </section>
      ) : (
        <section className="card">
          <p className="quiet">{t('mobile.door.about')}</p>
          <button type="button" className="button wide" onClick={() => setScanning(true)}>
            {t('mobile.door.scan')}
          </button>
        </section>
      )}
      <OtherWays onText={(text) => void take(text, false)} onTrouble={setTrouble} />
      {trouble !== '' && (
        <p className="wrong" role="alert">
          {trouble}
        </p>
      )}
      <Checks gatheringId={gatheringId} organisationId={organisationId} trust={trust} />
      <TrustLine kept={kept} />
      <p className="note">{t('mobile.door.stores')}</p>
    </>
  )
}

interface OtherWaysProps {
  onText: (text: string) => void
  onTrouble: (trouble: string) => void
}

/** Alternatives to the camera: an image file, pasted text, or a handheld scanner that acts as a keyboard. */
function OtherWays({ onText, onTrouble }: OtherWaysProps) {
  const t = useT()
  const [typed, setTyped] = useState('')
  function submit(event: FormEvent) {
    event.preventDefault()
    onText(typed)
    setTyped('')
  }
  async function open({ target }: ChangeEvent<HTMLInputElement>) {
    const file = target.files?.[0]
    if (file === undefined) return
    const read = await readPicture(file)
    target.value = ''
    if (typeof read === 'string') onTrouble(t('mobile.door.pictureNone'))
    else onText(read.text)
  }
  return (
    <form className="card" onSubmit={submit} noValidate>
      <Field label={t('mobile.door.typed')}>
        {(attributes) => (
          <input
            {...attributes}
            autoCapitalize="off"
            autoComplete="off"
            spellCheck={false}
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
        )}
      </Field>
      <div className="acts">
        <label className="button outline file-choice">
          <input type="file" accept="image/png,image/jpeg,image/webp" onChange={(event) => void open(event)} />
          <span>{t('mobile.door.picture')}</span>
        </label>
        <button type="submit" className="button outline" disabled={typed.trim() === ''}>
          {t('mobile.door.check')}
        </button>
      </div>
    </form>
  )
}

interface DecisionProps {
  seen: Seen
  gatheringId: string
  trust: Trust
  onDecide: (admitted: boolean, name: string, note: string) => void
  onBack: () => void
}

/** Shows the verification result with the admit and refuse buttons. */
function Decision({ seen: { text, verdict, ...written }, gatheringId, trust, onDecide, onBack }: DecisionProps) {
  const t = useT()
  const language = useLanguage()
  const [name, setName] = useState(written.name)
  const [note, setNote] = useState(written.note)
  const local = useLocal(gatheringId, trust)
  const { copyId } = whoIn(verdict)
  const before = copyId === undefined ? undefined : local.find((check) => check.copyId === copyId)
  const firm = verdict.accepted && before === undefined
  const found = useRef<HTMLDivElement>(null)
  useEffect(() => {
    window.scrollTo(0, 0)
    found.current?.focus({ preventScroll: true })
  }, [])
  return (
    <>
      <div ref={found} tabIndex={-1}>
        {isNumber(text) ? <p className="card">{t('mobile.door.number')}</p> : <VerdictCard verdict={verdict} />}
      </div>
      {before !== undefined && (
        <p className="card late-edge" role="alert">
          {t('mobile.door.againAt', {
            time: showTime(before.at, language),
            what: t(`mobile.door.${decisionOf(before)}`),
          })}
        </p>
      )}
      {verdict.pass === null && (
        <Field label={t('mobile.door.name')} hint={t('mobile.door.nameNeeded')}>
          {(attributes) => (
            <input {...attributes} maxLength={60} autoComplete="off" value={name} onChange={(event) => setName(event.target.value)} />
          )}
        </Field>
      )}
      <Field label={t('mobile.door.note')} {...(verdict.accepted ? {} : { hint: t('mobile.door.noteNeeded') })}>
        {(attributes) => (
          <textarea {...attributes} rows={2} maxLength={200} value={note} onChange={(event) => setNote(event.target.value)} />
        )}
      </Field>
      <div className="door-acts">
        <button
          type="button"
          className={firm ? 'button' : 'button outline'}
          disabled={verdict.pass === null && name.trim() === ''}
          onClick={() => onDecide(true, name.trim(), note.trim())}
        >
          {t('mobile.door.admit')}
        </button>
        <button type="button" className="button outline" onClick={() => onDecide(false, name.trim(), note.trim())}>
          {t('mobile.door.refuse')}
        </button>
      </div>
      <button type="button" className="text more" onClick={onBack}>
        {t('mobile.door.back')}
      </button>
      <p className="note">{t('mobile.door.nobody')}</p>
    </>
  )
}

/** Shows the age of the trust lists that verify passes on this device. */
function TrustLine({ kept: { state, trust } }: { kept: KeptTrust }) {
  const t = useT()
  const language = useLanguage()
  if (state === 'LOADING') return <Loading />
  if (state === 'NONE' || state === 'INSECURE') {
    return (
      <p className="wrong" role="alert">
        {t(`mobile.door.trust.${state}`)}
      </p>
    )
  }
  const asOf = trust?.asOf ?? null
  return asOf === null ? null : <p className="note">{t('mobile.door.trust.asOf', { time: showMoment(asOf.toISOString(), language) })}</p>
}

function DoneLine({ check }: { check: Check }) {
  const t = useT()
  return (
    <p className={`card ${check.admitted ? 'ok-edge' : ''}`} role="status">
      {t('mobile.door.done', {
        name: check.name === '' ? t('mobile.door.unknown') : check.name,
        what: t(`mobile.door.${decisionOf(check)}`),
      })}
    </p>
  )
}
