/** One cadre file: its facts by section, its archive, and downloads of the approval form. */
import { DownloadOutlined } from '@ant-design/icons'
import { Button, Segmented } from 'antd'
import { useState } from 'react'
import { getCadre, listUnits } from '#contract/intranet/cadres'
import { formFormats, getApprovalForm } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import { type FactKind, factKinds, type Part, partOf, parts, type Purpose, sexes } from '#contract/intranet/personnel'
import { FormError } from '../../console/ui/field/Field.tsx'
import { useAddress } from '../../console/ui/address.ts'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { Facts } from '../../console/ui/list/Facts.tsx'
import { callForFile } from '../../shared/client.ts'
import { newId } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useFile } from '../../shared/download.ts'
import { Closed, Opened } from '../rights/rights.tsx'
import { Watermark } from '../rights/Watermark.tsx'
import { Archive } from './Archive.tsx'
import { FactForm } from './FactForm.tsx'
import { Naming } from './Opening.tsx'
import { type Fact, type OfFile, periodOf, useFactForms } from './parts.tsx'

const views = ['facts', 'archive'] as const

export function FileRecord({ file, purpose }: { file: OfFile; purpose: Purpose }) {
  const t = useT()
  const address = useAddress()
  const view = views.find((each) => each === address.get('view')) ?? 'facts'
  const request = useOperation(getCadre, { params: file, query: { purpose } })
  const form = useFile((format: (typeof formFormats)[number]) => callForFile(getApprovalForm, { params: file, query: { purpose, format } }))
  return (
    <QueryBoundary asked={request}>
      {(whole) => (
        <>
          <Watermark text={whole.watermark} />
          <div className="dossier-head">
            <Segmented
              aria-label={t('dossier.title')}
              value={view}
              options={views.map((value) => ({ value, label: t(`dossier.view.${value}`) }))}
              onChange={(next) => address.set({ view: next })}
            />
            <span className="chips" role="group" aria-label={t('dossier.form')}>
              <span className="quiet">{t('dossier.form')}</span>
              {formFormats.map((format) => (
                <Button
                  key={format}
                  icon={<DownloadOutlined aria-hidden />}
                  loading={form.taking === format}
                  onClick={() => form.take(format)}
                >
                  {t(formFormats.words[format])}
                </Button>
              ))}
            </span>
          </div>
          <FormError problem={form.problem} />
          {view === 'facts' ? (
            parts.map((part) => part !== 'ARCHIVE' && <PartOfFile key={part} file={file} whole={whole} part={part} />)
          ) : whole.closed.includes('ARCHIVE') ? (
            <Closed part="ARCHIVE" file={file} />
          ) : (
            <Archive file={file} purpose={purpose} facts={whole.facts} />
          )}
        </>
      )}
    </QueryBoundary>
  )
}

function PartOfFile({ file, whole, part }: { file: OfFile; whole: ReturnsOf<typeof getCadre>; part: Part }) {
  const t = useT()
  const { answersOf, lineOf } = useFactForms(file.organisationId)
  const [writing, setWriting] = useState<{ id: string; kind: FactKind; before?: Fact }>()
  const [naming, setNaming] = useState(false)
  const address = useAddress()
  const units = useOperation(listUnits, { params: { organisationId: file.organisationId } }).data?.units
  const facts = whole.facts.filter(({ kind }) => partOf[kind] === part)
  const isClosed = whole.closed.includes(part)
  const particulars = part === 'BASIC' ? facts.at(-1) : undefined
  const kinds = factKinds.filter((kind) => partOf[kind] === part)
  // Hide the edit button if the user cannot read one of the fact's fields, because saving would erase that field.
  const correct = (fact: Fact, words: string) =>
    !whole.closedFields.some((field) => field.startsWith(`${fact.kind}.`)) && (
      <button
        type="button"
        className="link"
        aria-label={t('dossier.correctNamed', { name: words })}
        onClick={() => setWriting({ ...fact, before: fact })}
      >
        {t('dossier.correct')}
      </button>
    )
  return (
    <section className="dossier-part" aria-label={t(parts.words[part])}>
      <header>
        <h3>{t(parts.words[part])}</h3>
        {part === 'BASIC' && (
          <button type="button" className="link" onClick={() => setNaming(true)}>
            {t('dossier.rename')}
          </button>
        )}
        {particulars
          ? correct(particulars, t(parts.words.BASIC))
          : (!isClosed || part === 'SEALED') &&
            kinds.map((kind) => (
              <button key={kind} type="button" className="link" onClick={() => setWriting({ id: newId(), kind })}>
                {t('dossier.add', { kind: t(factKinds.words[kind]) })}
              </button>
            ))}
      </header>
      {naming && <Naming file={file} before={whole} onDone={() => setNaming(false)} />}
      {writing && (
        <FactForm
          key={writing.id}
          file={file}
          id={writing.id}
          kind={writing.kind}
          before={writing.before}
          onDone={() => setWriting(undefined)}
        />
      )}
      {part === 'SEALED' && whole.opening && <Opened organisationId={file.organisationId} opening={whole.opening} />}
      {isClosed ? (
        <Closed part={part} file={file} />
      ) : part === 'BASIC' ? (
        <Facts
          facts={[
            [t('dossier.name'), whole.name],
            [t('dossier.sex'), t(sexes.words[whole.sex])],
            ...(particulars ? answersOf(particulars) : []),
          ]}
        />
      ) : facts.length === 0 ? (
        <p className="quiet">{t('dossier.nothing')}</p>
      ) : (
        <ol className="dossier-lines">
          {facts.toReversed().map((fact) => (
            <li key={fact.id}>
              <time>{periodOf(fact)}</time>
              <span>
                {kinds.length > 1 && <b>{t(factKinds.words[fact.kind])}</b>} {lineOf(fact)}
                {fact.kind === 'REGISTRATION' && units?.flatMap(({ id, name }) => (id === fact.unitId ? ` · ${name}` : []))}{' '}
                {fact.kinId !== null && (
                  <button type="button" className="link" onClick={() => address.set({ cadre: fact.kinId ?? undefined })}>
                    {t('dossier.toKin')}
                  </button>
                )}
              </span>
              {correct(fact, lineOf(fact))}
            </li>
          ))}
        </ol>
      )}
    </section>
  )
}
