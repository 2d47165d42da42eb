/** The steps of one import: upload, column mapping, preview, result. The import's id stands in the address, so a reload resumes it. */
import { useQueryClient } from '@tanstack/react-query'
import { Alert, Descriptions, Steps } from 'antd'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { getImport, type ImportDetail, type ImportState, importStates, runningImportStates } from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import { useUrlState } from '../../ui/urls.ts'
import type { ImportTarget } from './ImportButton.tsx'
import { MappingStep } from './MappingStep.tsx'
import { PreviewStep } from './PreviewStep.tsx'
import { ResultStep } from './ResultStep.tsx'
import { UploadStep } from './UploadStep.tsx'
import './imports.css'
import './translations.ts'

const steps = ['upload', 'mapping', 'preview', 'result'] as const
const stepOfState: Partial<Record<ImportState, (typeof steps)[number]>> = { MAPPING: 'mapping', CHECKING: 'preview', READY: 'preview' }
const pollMilliseconds = 500

interface ImportFlowProps extends ImportTarget {
  /** Called when a running import has stored its last row. The result stays on the page. */
  onDone?: (() => void) | undefined
}

export function ImportFlow({ kind, organisationId, variant, onDone }: ImportFlowProps) {
  const t = useT()
  const address = useUrlState()
  const importId = address.get('import')
  const asked = useImport(importId, onDone)
  // A page that embeds several flows has one address for all of them.
  const detail = asked.data?.kind === kind ? asked.data : undefined
  const [remappedVersion, setRemappedVersion] = useState<string>()
  const version = `${detail?.id} ${detail?.version}`
  const isRemapping = detail?.state === 'READY' && remappedVersion === version
  const step = detail === undefined ? 'upload' : isRemapping ? 'mapping' : (stepOfState[detail.state] ?? 'result')
  const restart = () => address.set({ import: undefined, kind, organisation: organisationId, variant })

  // The button that led here is gone, so the keyboard focus moves to the new step.
  const panel = useRef<HTMLElement>(null)
  useEffect(() => {
    if (step !== 'upload' && document.activeElement === document.body) panel.current?.focus({ preventScroll: true })
  }, [step])

  if (importId !== undefined && asked.isPending) return <Loading />
  return (
    <div className="import-flow">
      <Steps size="small" current={steps.indexOf(step)} items={steps.map((each) => ({ title: t(`imports.step.${each}`) }))} />
      {asked.error && <Failed problem={asked.error} retry={() => void asked.refetch()} />}
      <section ref={panel} tabIndex={-1} aria-label={t(`imports.step.${step}`)}>
        {detail === undefined ? (
          <UploadStep kind={kind} organisationId={organisationId} variant={variant} onUploaded={(id) => address.set({ import: id })} />
        ) : (
          <>
            <Facts detail={detail} />
            {detail.stopReason && <Alert type="error" showIcon title={t(detail.stopReason)} />}
            {step === 'mapping' && <MappingStep key={detail.id} detail={detail} onCancelled={restart} />}
            {step === 'preview' && (
              <PreviewStep key={detail.id} detail={detail} onBack={() => setRemappedVersion(version)} onCancelled={restart} />
            )}
            {step === 'result' && <ResultStep key={detail.id} detail={detail} onRestart={restart} />}
          </>
        )}
      </section>
    </div>
  )
}

/** Reads an import, and polls it while a background job works on it. When the job ends, all data of the page is read again. */
function useImport(importId: string | undefined, onDone: (() => void) | undefined) {
  const queries = useQueryClient()
  const input = { params: { importId: importId ?? '' } }
  const request = useOperation(getImport, input, { enabled: importId !== undefined })
  const { state, version } = request.data ?? {}
  useOperation(getImport, input, { enabled: state !== undefined && runningImportStates.includes(state), refetchInterval: pollMilliseconds })
  const previous = useRef({ importId, state, version })
  const noteState = useEffectEvent((current: typeof previous.current) => {
    const before = previous.current.importId === current.importId ? previous.current.state : undefined
    previous.current = current
    if (before === undefined) return
    // A short job may end between two polls, so any change of state or version counts.
    void queries.invalidateQueries()
    if (current.state === 'IMPORTED' && before !== 'IMPORTED') onDone?.()
  })
  useEffect(() => noteState({ importId, state, version }), [importId, state, version])
  return request
}

function Facts({ detail }: { detail: ImportDetail }) {
  const t = useT()
  const items = [
    { label: t('imports.fileName'), children: detail.fileName },
    { label: t('imports.target'), children: detail.organisationName },
    { label: t('imports.state'), children: <span role="status">{t(importStates.words[detail.state])}</span> },
  ]
  return <Descriptions size="small" items={items} />
}
