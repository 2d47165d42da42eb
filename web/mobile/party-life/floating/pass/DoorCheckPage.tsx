/** Door check page (门口核验): scans and verifies a pass offline. The user decides whether to admit the holder; the page never does. */
import { type ChangeEvent, useEffect, useRef, useState } from 'react'
import { putDoorCheck } from '#contract/party-life/passes'
import { type Trust, type Verdict, verify } from '#pass'
import { formatDateTime, formatTime } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { type TrustStatus, useTrust } from '../../../../shared/party-life/floating/trust.ts'
import { VerdictCard } from '../../../../shared/party-life/floating/VerdictCard.tsx'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Loading } from '../../../../shared/states.tsx'
import { Camera } from '../../../../shared/code/Camera.tsx'
import { useCameraLabels } from '../../../portal/sync/carry/useCameraLabels.ts'
import { scanQrImage } from '../../../../shared/code/scanQrImage.ts'
import '../../../portal/sync/carry/carry.css'
import { type Gathering, type GatheringPath, postHasPermission, gatheringHref } from '../../meetings/meeting/gathering.ts'
import { WithGathering } from '../../meetings/meeting/WithGathering.tsx'
import { useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { type LocalDoorCheck, removeCheck, saveCheck, getHolderDetails } from './checks.ts'
import { platformNow } from './copy.ts'
import { DoorChecks, decisionOf, useLocalDoorChecks } from './DoorChecks.tsx'
import { SearchForm } from '../../../../shared/form/SearchForm.tsx'
import './pass.css'

/** After a decision, the camera ignores the same pass for this long, because its holder is still walking past. */
const rescanDelayMilliseconds = 15_000
/** Text longer than this cannot be a pass and is truncated before sending. */
const maxPassLength = 1200

export function DoorCheckPage(path: GatheringPath) {
  const t = useT()
  const { post } = useSession()
  return (
    <WithGathering {...path} title={t('mobile.door.title')}>
      {(gathering) => (
        <Page title={t('mobile.door.title')} back={gatheringHref(gathering)}>
          <p className="lead">{gathering.title}</p>
          {!postHasPermission(post, 'write:gathering', gathering.organisationId) ? (
            <p className="nothing">{t('mobile.door.notYours')}</p>
          ) : gathering.may.includes('callRoll') ? (
            <PassScanner gathering={gathering} />
          ) : (
            <p className="nothing">{t('mobile.door.closed')}</p>
          )}
        </Page>
      )}
    </WithGathering>
  )
}

interface ScannedPass {
  id: string
  text: string
  verdict: Verdict
  name: string
  note: string
}

/** Matches the number printed on a pass or letter, which the holder may read out. */
const isPassNumber = (text: string) => /^\s*Z?\d{6}-?\d{4}-?\d{4}\s*$/i.test(text)

function PassScanner({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const cameraWords = useCameraLabels()
  const trustState = useTrust()
  const { trust } = trustState
  const { organisationId, id: gatheringId } = gathering
  const [scanning, setScanning] = useState(false)
  const [scanned, setScanned] = useState<ScannedPass>()
  const [lastCheck, setLastCheck] = useState<LocalDoorCheck>()
  const [errorText, setErrorText] = useState('')
  const [, redraw] = useState(0)
  const reading = useRef(false)
  const { run, problem } = useAction(putDoorCheck)
  const rejected = useRejectedCommand(putDoorCheck, { gatheringId })

  async function verifyText(text: string, byCamera: boolean) {
    if (reading.current || trust === null || text.trim() === '') return
    reading.current = true
    try {
      const verdict = await verify(text, trust, platformNow())
      const { copyId } = getHolderDetails(verdict)
      const isRepeatScan =
        byCamera &&
        lastCheck !== undefined &&
        copyId === lastCheck.copyId &&
        Date.now() - Date.parse(lastCheck.at) < rescanDelayMilliseconds
      if (isRepeatScan) return
      setErrorText('')
      setLastCheck(undefined)
      // Retrying a rejected check reuses its ID.
      const isRetry = rejected?.body.presented === text.slice(0, maxPassLength)
      const { name = '', note = '' } = isRetry ? rejected.body : {}
      setScanned({ id: isRetry ? rejected.params.checkId : newId(), text, verdict, name, note })
    } finally {
      reading.current = false
    }
  }

  function decide(admitted: boolean, name: string, note: string) {
    if (scanned === undefined) return
    const { id, text, verdict } = scanned
    const holder = getHolderDetails(verdict)
    const check: LocalDoorCheck = { id, ...holder, name: holder.name || name, admitted, at: new Date().toISOString() }
    saveCheck(gatheringId, check)
    setLastCheck(check)
    setScanned(undefined)
    const body = { presented: text.slice(0, maxPassLength), deviceAt: check.at, admitted, name, note }
    // The check is stored at once and sent in the background, so that people at the door never wait for the network.
    run({ params: { organisationId, gatheringId, checkId: id }, body }).then(
      () => redraw((n) => n + 1),
      () => {
        removeCheck(gatheringId, id)
        setLastCheck(undefined)
      },
    )
  }

  if (trust === null) return <TrustListStatus kept={trustState} />
  if (scanned !== undefined)
    return (
      <Decision
        key={scanned.id}
        seen={scanned}
        gatheringId={gatheringId}
        trust={trust}
        onDecide={decide}
        onBack={() => setScanned(undefined)}
      />
    )
  return (
    <>
      {lastCheck !== undefined && <LastCheckNotice check={lastCheck} />}
      {rejected === undefined ? (
        <ErrorMessage problem={problem} />
      ) : (
        <section className="card late-edge" role="alert">
          <p>{rejected.problem.message}</p>
          <button type="button" className="button small" onClick={() => void verifyText(rejected.body.presented, false)}>
            {t('mobile.door.again')}
          </button>
        </section>
      )}
      {scanning ? (
        <section className="card">
          <Camera words={cameraWords} onText={(text) => void verifyText(text, true)} />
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
      <ManualInput onText={(text) => void verifyText(text, false)} onTrouble={setErrorText} />
      {errorText !== '' && (
        <p className="wrong" role="alert">
          {errorText}
        </p>
      )}
      <DoorChecks gatheringId={gatheringId} organisationId={organisationId} trust={trust} />
      <TrustListStatus kept={trustState} />
      <p className="note">{t('mobile.door.stores')}</p>
    </>
  )
}

interface ManualInputProps {
  onText: (text: string) => void
  onTrouble: (errorText: string) => void
}

/** Alternatives to the camera: an image file, pasted text, or a handheld scanner that acts as a keyboard. */
function ManualInput({ onText, onTrouble }: ManualInputProps) {
  const t = useT()
  const [typed, setTyped] = useState('')
  function check() {
    onText(typed)
    setTyped('')
  }
  async function open({ target }: ChangeEvent<HTMLInputElement>) {
    const file = target.files?.[0]
    if (file === undefined) return
    const read = await scanQrImage(file)
    target.value = ''
    if (typeof read === 'string') onTrouble(t('mobile.door.pictureNone'))
    else onText(read.text)
  }
  return (
    <SearchForm className="card" onSend={check}>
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
    </SearchForm>
  )
}

interface DecisionProps {
  seen: ScannedPass
  gatheringId: string
  trust: Trust
  onDecide: (admitted: boolean, name: string, note: string) => void
  onBack: () => void
}

/** Shows the verification result with the admit and refuse buttons. */
function Decision({ seen: { text, verdict, ...initial }, gatheringId, trust, onDecide, onBack }: DecisionProps) {
  const t = useT()
  const language = useLanguage()
  const [name, setName] = useState(initial.name)
  const [note, setNote] = useState(initial.note)
  const local = useLocalDoorChecks(gatheringId, trust)
  const { copyId } = getHolderDetails(verdict)
  const previousCheck = copyId === undefined ? undefined : local.find((check) => check.copyId === copyId)
  const recommendsAdmit = verdict.accepted && previousCheck === undefined
  const resultRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    window.scrollTo(0, 0)
    resultRef.current?.focus({ preventScroll: true })
  }, [])
  return (
    <>
      <div ref={resultRef} tabIndex={-1}>
        {isPassNumber(text) ? <p className="card">{t('mobile.door.number')}</p> : <VerdictCard verdict={verdict} />}
      </div>
      {previousCheck !== undefined && (
        <p className="card late-edge" role="alert">
          {t('mobile.door.againAt', {
            time: formatTime(previousCheck.at, language),
            what: t(`mobile.door.${decisionOf(previousCheck)}`),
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
          className={recommendsAdmit ? 'button' : 'button outline'}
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
function TrustListStatus({ kept: { state, trust } }: { kept: TrustStatus }) {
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
  return asOf === null ? null : (
    <p className="note">{t('mobile.door.trust.asOf', { time: formatDateTime(asOf.toISOString(), language) })}</p>
  )
}

function LastCheckNotice({ check }: { check: LocalDoorCheck }) {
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
