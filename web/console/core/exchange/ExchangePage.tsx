/** Exchange between the zones (内外网交换): outbound packages, inbound packages and pairing. Both zones use this page. */
import { Button } from 'antd'
import { useState } from 'react'
import * as exchange from '#contract/core/exchange'
import type { ReturnsOf } from '#contract/operation'
import { call, callForFile } from '../../../shared/client.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { addTranslations, useLanguage, useT } from '../../../shared/i18n.ts'
import en from '../../../shared/core/exchange/i18n/exchange.en.json'
import zh from '../../../shared/core/exchange/i18n/exchange.zh.json'
import { useAction, useOperation, useAsyncAction } from '../../../shared/query.ts'
import { saveToDownloads } from '../../../shared/download.ts'
import { newId } from '../../../shared/device.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { ChooseFilesButton, CodeForm } from './inputs.tsx'
import { PackageSummary } from './PackageSummary.tsx'
import './exchange.css'

addTranslations({ exchange: zh }, { exchange: en })

interface SectionProps {
  now: ReturnsOf<typeof exchange.getExchange>
}

const tones = { MADE: 'wait', APPROVED: 'accent', LEFT: 'calm', ASKED: 'late', CONFIRMED: 'ok' } as const
const otherZoneName = ({ zone }: SectionProps['now']) => exchange.zones.words[zone === 'extranet' ? 'intranet' : 'extranet']
const toneOf = (code: (typeof exchange.findings)[number]) =>
  code === 'TAKEN' || code === 'RECEIPT' ? 'ok' : code === 'TWICE' || code === 'LATE' ? 'calm' : 'bad'

/** Returns the package that the user can approve next. Packages are approved in order, and never by their creator. */
function findNextToApprove({ packages }: SectionProps['now']) {
  const first = packages.filter(({ state }) => state === 'MADE').pop()
  return first?.isMine === false ? first : undefined
}

const ignoreRejection = (work: Promise<unknown>) => void work.catch(() => {})

export function ExchangePage() {
  const t = useT()
  const request = useOperation(exchange.getExchange, {}, { refetchInterval: 5000 })
  const [openId, open] = useState<string | null>()
  const close = () => open(null)
  const next = request.data && findNextToApprove(request.data)
  // By default, open the oldest package that the user can approve, and then the next one.
  const one = openId === undefined ? next : request.data?.packages.find(({ id }) => id === openId)
  const list = (
    <QueryBoundary request={request}>
      {(now) => (
        <div className="stack cards reading">
          {now.pairedWith !== null && <OutboundSection now={now} onOpen={open} />}
          {now.pairedWith !== null && <InboundSection now={now} />}
          <PairingSection now={now} />
        </div>
      )}
    </QueryBoundary>
  )
  const body = one && <PackageSummary one={one} isNext={one === next} onDone={() => open(undefined)} />
  const record = one && { key: one.id, title: t('exchange.package', one), wide: true, body }
  return <SplitView list={list} record={record ?? null} onClose={close} />
}

function OutboundSection({ now, onOpen }: SectionProps & { onOpen: (id: string) => void }) {
  const t = useT()
  const make = useAsyncAction(async () => {
    while ((await call(exchange.makePackage, { params: { packageId: newId() }, body: {} })).more);
  })
  const file = useAsyncAction(async (packageId: string) =>
    saveToDownloads(await callForFile(exchange.getPackageFile, { params: { packageId } })),
  )
  const code = useAction(exchange.typeCode)
  const putBack = useAction(exchange.putBack)
  const next = findNextToApprove(now)
  const waiting = now.waiting.map(({ words, count }) => t('exchange.count', { words: t(words), count })).join(' · ')
  return (
    <section>
      <h2>{t('exchange.leaving', { zone: t(otherZoneName(now)) })}</h2>
      <div className="exchange-row">
        <span className="quiet">{waiting || t('exchange.nothing')}</span>
        {waiting && (
          <Button type="primary" loading={make.busy} onClick={() => ignoreRejection(make.run(undefined))}>
            {t('exchange.make')}
          </Button>
        )}
      </div>
      {now.packages.map((one) => (
        <div className="exchange-row" key={one.id}>
          <b>{t('exchange.package', one)}</b>
          <StatusBadge tone={tones[one.state]}>{t(exchange.packageStates.words[one.state])}</StatusBadge>
          <span className="quiet">
            {t('exchange.made', one)}
            {one.approvedBy !== null && ` · ${t('exchange.approvedBy', one)}`}
          </span>
          <Button type={one === next ? 'default' : 'text'} onClick={() => onOpen(one.id)}>
            {t(one === next ? 'exchange.toApprove' : 'exchange.read')}
          </Button>
          {one.state !== 'MADE' && (
            <Button
              type={one.state === 'APPROVED' || one.state === 'ASKED' ? 'primary' : 'text'}
              onClick={() => ignoreRejection(file.run(one.id))}
            >
              {t('exchange.download')}
            </Button>
          )}
        </div>
      ))}
      {now.keptBack.map(({ stream, key, words, line, by }) => (
        <div className="inset" key={stream + key}>
          <StatusBadge tone="late">{t('exchange.keptBy', { by })}</StatusBadge>
          <p>
            <b>{t(words)}</b> {line ?? t('exchange.gone', { key })}
          </p>
          <p className="quiet">{t('exchange.settle')}</p>
          <Button onClick={() => ignoreRejection(putBack.run({ body: { stream, key } }))}>{t('exchange.putBack')}</Button>
        </div>
      ))}
      {now.refusedThere > 0 && <StatusBadge tone="bad">{t('exchange.refusedThere', { count: now.refusedThere })}</StatusBadge>}
      {now.packages.some(({ state }) => state === 'LEFT') && (
        <CodeForm label={t('exchange.typed')} sentAs="code" action={code} onTyped={(text) => code.run({ body: { code: text } })} />
      )}
      <FormError problem={make.problem ?? file.problem ?? putBack.problem} />
    </section>
  )
}

function InboundSection({ now }: SectionProps) {
  const t = useT()
  const language = useLanguage()
  // Track unreadable files here, because the journal does not store file names.
  const [unread, setUnread] = useState<string[]>([])
  const importFiles = useAsyncAction(async (files: File[]) => {
    setUnread([])
    for (const body of files) {
      const { findings } = await call(exchange.importFile, { body })
      if (findings.every(({ code }) => toneOf(code) === 'bad')) setUnread((names) => [...names, body.name])
    }
  })
  const receipt = useAsyncAction(async () => saveToDownloads(await callForFile(exchange.getReceiptFile, {})))
  const retry = useAction(exchange.retryRefused)
  return (
    <section>
      <h2>{t('exchange.arriving', { zone: t(otherZoneName(now)) })}</h2>
      <div className="exchange-row">
        <ChooseFilesButton label={t('exchange.import')} busy={importFiles.busy} onChosen={importFiles.run} />
        <Button onClick={() => ignoreRejection(receipt.run(undefined))}>{t('exchange.receipt')}</Button>
        {now.missing.length > 0 && <StatusBadge tone="late">{t('exchange.missing', { numbers: now.missing.join(', ') })}</StatusBadge>}
      </div>
      <FormError problem={importFiles.problem ?? receipt.problem ?? retry.problem} />
      {unread.length > 0 && <p role="alert">{t('exchange.unread', { names: unread.join(', ') })}</p>}
      {now.code && (
        <p>
          {t('exchange.code', now.code)} <code>{now.code.text}</code>
        </p>
      )}
      {now.entering > 0 && <p className="quiet">{t('exchange.entering', { count: now.entering })}</p>}
      {now.refusedHere > 0 && (
        <div className="inset">
          <StatusBadge tone="bad">{t('exchange.refusedHere', { count: now.refusedHere })}</StatusBadge>
          {now.refused.map(({ words, key, line, why }) => (
            <p key={words.en + key}>
              <b>{t(words)}</b> {line || key} · {t(why)}
            </p>
          ))}
          <Button onClick={() => ignoreRejection(retry.run({ body: {} }))}>{t('exchange.retry')}</Button>
        </div>
      )}
      <div role="log" className="exchange-log">
        {now.journal.map(({ id, at, code, sentence }) => (
          <p key={id}>
            <span className="quiet">{formatDateTime(at, language)}</span>
            <StatusBadge tone={toneOf(code)}>{t(exchange.findings.words[code])}</StatusBadge>
            <span>{t(sentence)}</span>
          </p>
        ))}
      </div>
    </section>
  )
}

function PairingSection({ now }: SectionProps) {
  const t = useT()
  const offer = useAsyncAction(
    async ([file]: File[]) => file && call(exchange.offerCard, { body: { card: await file.slice(0, 20_000).text() } }),
  )
  const confirm = useAction(exchange.confirmCard)
  return (
    <section>
      <h2>{t('exchange.pairing')}</h2>
      <DescriptionList
        facts={[
          [t('exchange.ours'), <code key="ours">{now.fingerprint}</code>],
          [t('exchange.theirs'), now.pairedWith === null ? t('exchange.unpaired') : <code key="theirs">{now.pairedWith}</code>],
        ]}
      />
      <div className="exchange-row">
        <Button onClick={() => saveToDownloads(new File([now.card], `${now.zone}.card`))}>{t('exchange.card')}</Button>
        <ChooseFilesButton label={t('exchange.offer')} busy={offer.busy} onChosen={offer.run} />
      </div>
      {now.offered && <p className="quiet">{t('exchange.offered', now.offered)}</p>}
      {now.offered?.isMine === false && (
        <CodeForm
          label={t('exchange.fingerprint')}
          sentAs="fingerprint"
          action={confirm}
          onTyped={(fingerprint) => confirm.run({ body: { fingerprint } })}
        />
      )}
      <FormError problem={offer.problem} />
    </section>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ exchange: typeof zh }> {}
}
