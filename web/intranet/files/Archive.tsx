/** Archive tab (档案材料): the three ages with their evidence, the document catalogue by class, and the missing documents. */
import { Button } from 'antd'
import { useState, type ComponentProps } from 'react'
import { ages, ageStates, decideAge, getArchive, getArchiveCatalogue, paperClasses, putPortrait } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import type { Purpose } from '#contract/intranet/personnel'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { usePermission } from '../../console/ui/permissions.ts'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import { RuleExplanation } from '../../console/ui/list/RuleExplanation.tsx'
import { callForFile } from '../../shared/client.ts'
import { newId } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { useFileDownload } from '../../shared/download.ts'
import { type PaperDraft, PaperForm } from './PaperForm.tsx'
import { FilePickerButton, formatDottedDate, type Fact, FileForm, type CadreFileParams, defineField } from './formParts.tsx'
import { Scans } from './Scans.tsx'
import { useFormValues } from '../../shared/questions.ts'
import type { Answers } from '#procedures'

export function Archive({ file, purpose, facts }: { file: CadreFileParams; purpose: Purpose; facts: readonly Fact[] }) {
  const t = useT()
  const request = useOperation(getArchive, { params: file, query: { purpose } })
  const catalogue = useFileDownload(() => callForFile(getArchiveCatalogue, { params: file, query: { purpose } }))
  const photo = useAction(putPortrait)
  const [editedPaper, setEditedPaper] = useState<PaperDraft>()
  const [openId, setOpenId] = useState<string>()
  return (
    <QueryBoundary request={request}>
      {({ papers, missing, portrait, ages: threeAges, watermark }) => (
        <>
          <section className="dossier-ages" aria-label={t('dossier.ages')}>
            <ol className="dossier-lines">
              {threeAges.map((one) => (
                <AgeRow key={one.age} file={file} one={one} />
              ))}
            </ol>
            <div className="dossier-portrait">
              {portrait !== null && <img src={`data:image/jpeg;base64,${portrait}`} alt={t('dossier.portrait')} />}
              <FilePickerButton
                accept="image/jpeg,image/png"
                disabled={photo.busy}
                onFiles={([body]) => body && void photo.run({ params: file, body }).catch(() => {})}
              >
                {t('dossier.portrait')}
              </FilePickerButton>
            </div>
          </section>
          <FormError problem={photo.problem ?? catalogue.problem} />
          <section className="dossier-part" aria-label={t('dossier.catalogue')}>
            <header>
              <h3>{t('dossier.catalogue')}</h3>
              <button type="button" className="link" onClick={() => catalogue.take(undefined)}>
                {t('dossier.printCatalogue')}
              </button>
              <button type="button" className="link" onClick={() => setEditedPaper({ id: newId() })}>
                {t('dossier.paper.add')}
              </button>
            </header>
            {editedPaper && (
              <PaperForm
                key={editedPaper.id}
                file={file}
                facts={facts}
                paper={papers.find(({ id }) => id === editedPaper.id) ?? editedPaper}
                onDone={() => setEditedPaper(undefined)}
              />
            )}
            {papers.length === 0 && <p className="quiet">{t('dossier.nothing')}</p>}
            <ol className="dossier-lines">
              {papers.map((paper) => (
                <li key={paper.id}>
                  <span className="quiet">{t(paperClasses.words[paper.class])}</span>
                  <span>
                    <button
                      type="button"
                      className="link"
                      aria-expanded={paper.id === openId}
                      onClick={() => setOpenId(paper.id === openId ? undefined : paper.id)}
                    >
                      {paper.title}
                    </button>{' '}
                    <span className="quiet">
                      {formatDottedDate(paper.formedOn)} · {t('dossier.paper.scanned', { scanned: paper.scanned, pages: paper.pages })}
                    </span>
                    {ages.map(
                      (age) =>
                        paper.states[age] !== undefined && (
                          <p key={age}>{t(`dossier.paper.says.${age}`, { day: formatDottedDate(paper.states[age]) })}</p>
                        ),
                    )}
                  </span>
                  <button
                    type="button"
                    className="link"
                    aria-label={t('dossier.correctNamed', { name: paper.title })}
                    onClick={() => setEditedPaper(paper)}
                  >
                    {t('dossier.correct')}
                  </button>
                  {paper.id === openId && <Scans file={file} paper={paper} purpose={purpose} watermark={watermark} />}
                </li>
              ))}
            </ol>
          </section>
          <section className="dossier-part" aria-label={t('dossier.missing', { count: missing.length })}>
            <header>
              <h3>{t('dossier.missing', { count: missing.length })}</h3>
            </header>
            <ol className="dossier-lines">
              {missing.map(({ on, ...wanted }) => (
                <li key={wanted.factId ?? wanted.class}>
                  <span className="quiet">{t(paperClasses.words[wanted.class])}</span>
                  <span>{wanted.title}</span>
                  <button
                    type="button"
                    className="link"
                    aria-label={t('dossier.supplyNamed', { name: wanted.title })}
                    onClick={() => setEditedPaper({ ...wanted, id: newId(), formedOn: on })}
                  >
                    {t('dossier.supply')}
                  </button>
                </li>
              ))}
            </ol>
          </section>
        </>
      )}
    </QueryBoundary>
  )
}

const tones = { PROVED: 'ok', DECIDED: 'ok', UNPROVED: 'calm', CONFLICT: 'late' } as const

function AgeRow({
  file,
  one: { age, years, state, sum, proposed, ruling },
}: {
  file: CadreFileParams
  one: ReturnsOf<typeof getArchive>['ages'][number]
}) {
  const t = useT()
  const canDecide = usePermission()('decide:personnel', file.organisationId)
  const [rulingId, setRulingId] = useState<string>()
  const { run, busy, problem } = useAction(decideAge)
  const close = () => setRulingId(undefined)
  return (
    <li>
      <b>
        {t(ages.words[age])} {years ?? '—'}
      </b>
      <div>
        <StatusBadge tone={tones[state]}>{t(ageStates.words[state])}</StatusBadge>
        <p className="quiet">{t(sum)}</p>
        {ruling && <p>{t('dossier.ruled', { name: ruling.byName, on: ruling.on, day: ruling.day, reason: ruling.reason })}</p>}
        {state === 'CONFLICT' && !canDecide && <p>{t('dossier.headDecides')}</p>}
        {state === 'CONFLICT' && <RuleExplanation ruleId="CADRE-BIRTHDAY" />}
      </div>
      {canDecide && (state === 'CONFLICT' || state === 'DECIDED') && rulingId === undefined && (
        <Button size="small" type={state === 'CONFLICT' ? 'primary' : 'default'} onClick={() => setRulingId(newId())}>
          {t(state === 'CONFLICT' ? 'dossier.decide' : 'dossier.decideAgain')}
        </Button>
      )}
      {rulingId !== undefined && (
        <RulingForm
          day={proposed?.length === 10 ? proposed : undefined}
          busy={busy}
          problem={problem}
          onClose={close}
          onSend={(values) =>
            void run({ params: { ...file, rulingId }, body: { age, ...(values as { day: string; reason: string }) } }).then(close, () => {})
          }
        />
      )}
    </li>
  )
}

function RulingForm({ day, ...rest }: { day: string | undefined } & Omit<ComponentProps<typeof FileForm>, 'form' | 'edit' | 'act'>) {
  const t = useT()
  const edit = useFormValues<Answers>({ day })
  const form = { day: defineField('dossier.decidedDay', 'day'), reason: defineField('dossier.reason', 'text') }
  return <FileForm {...rest} form={form} edit={edit} act={t('dossier.decide')} />
}
