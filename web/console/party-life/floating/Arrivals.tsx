/**
 * Reporting in (报到): one field for a scanned code, a pasted code or a pass number, and a poster with which members report in by
 * themselves.
 */
import { PrinterOutlined } from '@ant-design/icons'
import { Button, Input, type InputRef } from 'antd'
import { takeIn } from '#contract/party-life/floating'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { platformOrigin } from '../../../shared/origin.ts'
import { useAction } from '../../../shared/query.ts'
import { useAutoFocus } from '../../ui/field/keyboard.ts'
import { useToday } from '../../ui/field/today.ts'
import { useUrlState } from '../../ui/urls.ts'
import { useToast } from '../../ui/toast.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { RegistrationPane } from './RegistrationPane.tsx'
import type { Registration } from './labels.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useMemoryDraft } from '../../../shared/form/draft.ts'

export function Arrivals({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useUrlState()
  const openId = address.get('id')
  const list = (
    <div className="columns">
      <ArrivalForm organisation={organisation} onTaken={(id) => address.set({ id: id })} />
      <Poster organisation={organisation} />
    </div>
  )
  const close = () => address.set({ id: undefined })
  const record =
    openId === undefined
      ? null
      : {
          key: openId,
          title: t('console.floating.record'),
          body: <RegistrationPane organisation={organisation} registrationId={openId} side="IN" onGone={close} />,
        }
  return <SplitView list={list} record={record} onClose={close} />
}

/** Normalises scanner input, which arrives as full-width characters when an input method is on. */
const normalizeScan = (typed: string): string => typed.normalize('NFKC').trim()

function ArrivalForm({ organisation, onTaken }: { organisation: Organisation; onTaken: (registrationId: string) => void }) {
  const t = useT()
  const toast = useToast()
  const today = useToday()
  const field = useAutoFocus<InputRef>()
  // The scanned code is a credential. A new text needs a new step id, while a retry keeps it.
  const draft = useMemoryDraft({ presented: '', on: today, stepId: '' })
  const arriving = useAction(takeIn)
  const { on, stepId } = draft.value
  const presented = normalizeScan(draft.value.presented)

  function scan(text: string): void {
    if (arriving.problem !== null) arriving.reset()
    draft.change({ presented: text, stepId: newId() })
  }

  function finish(registration: Registration): void {
    toast(t('console.floating.arrive.done', { name: registration.name }))
    scan('')
    onTaken(registration.id)
    field.current?.focus()
  }

  // On error, select the text so that the next scan replaces it.
  const send = () =>
    arriving
      .run({ params: { organisationId: organisation.id, stepId }, body: { presented, on } })
      .then(finish, () => field.current?.select())

  return (
    <section className="card" aria-labelledby="arrive">
      <h3 id="arrive">{t('console.floating.arrive.title', { name: organisation.shortName })}</h3>
      <p className="quiet">{t('console.floating.arrive.note')}</p>
      <Form
        layout="compact"
        draft={draft}
        keepsDraft
        fields={{
          presented: {
            type: 'own',
            label: t('console.floating.arrive.presented'),
            hint: t('console.floating.arrive.hint'),
            wide: true,
            field: (
              <Input
                ref={field}
                size="large"
                autoComplete="off"
                spellCheck={false}
                maxLength={900}
                value={draft.value.presented}
                onChange={({ target }) => scan(target.value)}
              />
            ),
          },
          on: { type: 'day', label: t('console.floating.arrive.on'), needed: true },
        }}
        ready={presented !== ''}
        action={arriving}
        submitLabel={t('console.floating.arrive.do')}
        onSend={send}
      />
      <h4>{t('console.follows')}</h4>
      <ul className="effects points">
        <li>{t('console.floating.arrive.then.sign')}</li>
        <li>{t('console.floating.arrive.then.home')}</li>
        <li>{t('console.floating.arrive.then.next')}</li>
      </ul>
    </section>
  )
}

/** Renders a poster for the service centre. A member scans its QR code to report in at this organisation. */
function Poster({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const link = new URL(`/floating/arrive/${organisation.id}`, platformOrigin()).href
  return (
    <section className="card" aria-labelledby="poster">
      <h3 id="poster">{t('console.floating.arrive.poster')}</h3>
      <p className="quiet">{t('console.floating.arrive.posterNote')}</p>
      <div ref={areaRef} className="card poster">
        <b>{t('console.floating.arrive.posterTitle')}</b>
        <span>{organisation.name}</span>
        <QrCodeImage text={link} label={t('console.floating.arrive.posterCode', { name: organisation.shortName })} />
        <span>{t('console.floating.arrive.posterHow')}</span>
        <small>{link}</small>
      </div>
      <div className="buttons">
        <Button icon={<PrinterOutlined aria-hidden />} onClick={printArea}>
          {t('console.floating.arrive.print')}
        </Button>
      </div>
    </section>
  )
}
