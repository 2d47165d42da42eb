import { Button } from 'antd'
import type { ReactElement } from 'react'
import { classPapers, getClassPaper } from '#contract/education/classes'
import { callForFile } from '../../../shared/client.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { ClassTabProps } from './classProps.ts'

type Kind = (typeof classPapers)[number]

/** Downloads a class's papers as PDF. */
export function PaperButtons({ params, kinds }: Pick<ClassTabProps, 'params'> & { kinds: readonly Kind[] }): ReactElement {
  const t = useT()
  const paper = useFileDownload((kind: Kind) => callForFile(getClassPaper, { params, query: { kind } }))
  return (
    <>
      {kinds.map((kind) => (
        <Button key={kind} loading={paper.taking === kind} onClick={() => paper.take(kind)}>
          {t('classes.print', { paper: t(classPapers.words[kind]) })}
        </Button>
      ))}
      <FormError problem={paper.problem} />
    </>
  )
}
