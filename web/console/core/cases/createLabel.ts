import type { Words } from '#contract/vocabulary'
import { startCaseLabelKey } from '../../../shared/core/cases/membership.ts'
import zh from '../../../shared/frame/i18n/frame.zh.json'
import { dynamicKey, useT } from '../../../shared/i18n.ts'

/** Returns a function that names the button which opens a case of a procedure. */
export function useCreateLabel(): (procedure: { code: string; words: Words }) => string {
  const t = useT()
  return ({ code, words }) => {
    const label = code in zh.createKind ? dynamicKey(`frame.createKind.${code}`) : startCaseLabelKey(code)
    return label === undefined ? t('frame.create', { name: t(words) }) : t(label)
  }
}
