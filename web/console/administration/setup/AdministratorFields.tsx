/** The third step: two required administrators and an optional auditor. */
import { Input } from 'antd'
import { roles } from '#contract/roles'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { useT } from '../../../shared/i18n.ts'
import type { FormState, Question } from '../../../shared/questions.ts'

const offeredRoles = ['ORG_DEPARTMENT', 'SECURITY_ADMIN', 'AUDITOR'] as const

type Part = 'name' | 'phone' | 'password' | 'repeated'
type Key = `administrators.${number}.${Part}`

/** The keys are the paths in the request body, so that the server's errors reach their fields. */
export type AdministratorValues = { hasAuditor: boolean } & Partial<Record<Key, string>>

const keyOf = (index: number, part: Part): Key => `administrators.${index}.${part}`

/** The values that a stored draft must leave out. */
export const passwordKeys: readonly Key[] = offeredRoles.flatMap((_role, index) => [keyOf(index, 'password'), keyOf(index, 'repeated')])

/** Returns the step's groups of fields, their errors, and the administrators to send. */
export function useAdministratorFields({ value, change }: FormState<AdministratorValues>) {
  const t = useT()
  const textOf = (index: number, part: Part): string => value[keyOf(index, part)] ?? ''
  const administrators = offeredRoles
    .filter((role) => role !== 'AUDITOR' || value.hasAuditor)
    .map((role, index) => ({ role, name: textOf(index, 'name'), phone: textOf(index, 'phone'), password: textOf(index, 'password') }))

  const groups = administrators.map(({ role, phone }, index) => {
    const changePhone = (text: string) => change({ [keyOf(index, 'phone')]: parsePhoneNumber(text) })
    const fields: Record<string, Question<object>> = {
      [keyOf(index, 'name')]: { type: 'text', label: t('setup.person.name'), longest: 40 },
      [keyOf(index, 'phone')]: {
        type: 'own',
        label: t('setup.person.phone'),
        field: <Input type="tel" autoComplete="off" value={phone} onChange={({ target }) => changePhone(target.value)} />,
      },
      [keyOf(index, 'password')]: {
        type: 'password',
        label: t('setup.person.password'),
        hint: t('setup.person.passwordRule'),
        longest: 200,
      },
      [keyOf(index, 'repeated')]: { type: 'password', label: t('setup.person.repeated'), longest: 200 },
    }
    return { title: t(roles[role]), note: t(`setup.person.duty.${role}`), fields }
  })

  const errors = administrators.flatMap(({ name, phone, password }, index): [Key, string | false][] => [
    [keyOf(index, 'name'), name.trim() === '' && t('setup.required')],
    [keyOf(index, 'phone'), !/^1\d{10}$/.test(phone) && t('setup.person.phoneRule')],
    [keyOf(index, 'password'), password.length < 10 && t('setup.person.passwordShort')],
    [keyOf(index, 'repeated'), textOf(index, 'repeated') !== password && t('setup.person.differs')],
  ])
  return { administrators, groups, errors: Object.fromEntries(errors) }
}
