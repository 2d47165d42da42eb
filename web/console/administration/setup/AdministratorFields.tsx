/** The third step: two required administrators and an optional auditor. */
import { Button, Form, Input } from 'antd'
import { roles } from '#contract/roles'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { useT } from '../../../shared/i18n.ts'

export const offeredRoles = ['ORG_DEPARTMENT', 'SECURITY_ADMIN', 'AUDITOR'] as const

export function AdministratorFields() {
  const t = useT()
  const form = Form.useFormInstance()
  const sameAsPassword = (index: number) => ({
    validator: (_rule: unknown, value: string | undefined) =>
      value === form.getFieldValue(['administrators', index, 'password'])
        ? Promise.resolve()
        : Promise.reject(new Error(t('setup.person.differs'))),
  })
  return (
    <Form.List name="administrators">
      {(fields, { add, remove }) => (
        <>
          {fields.map(({ key, name: index }) => {
            const role = offeredRoles[index] ?? 'AUDITOR'
            return (
              <fieldset key={key} className="wizard-person">
                <legend>{t(roles[role])}</legend>
                <p className="quiet">{t(`setup.person.duty.${role}`)}</p>
                <div className="wizard-pair">
                  <Form.Item name={[index, 'name']} label={t('setup.person.name')} rules={[{ required: true, whitespace: true, max: 40 }]}>
                    <Input autoComplete="off" />
                  </Form.Item>
                  <Form.Item
                    name={[index, 'phone']}
                    label={t('setup.person.phone')}
                    normalize={parsePhoneNumber}
                    rules={[{ required: true, pattern: /^1\d{10}$/, message: t('setup.person.phoneRule') }]}
                  >
                    <Input type="tel" autoComplete="off" />
                  </Form.Item>
                  <Form.Item
                    name={[index, 'password']}
                    label={t('setup.person.password')}
                    rules={[{ required: true, min: 10, max: 200, message: t('setup.person.passwordRule') }]}
                  >
                    <Input type="password" autoComplete="new-password" placeholder={t('setup.person.passwordRule')} />
                  </Form.Item>
                  <Form.Item name={[index, 'repeated']} label={t('setup.person.repeated')} required rules={[sameAsPassword(index)]}>
                    <Input type="password" autoComplete="new-password" />
                  </Form.Item>
                </div>
              </fieldset>
            )
          })}
          <Form.Item>
            {fields.length < offeredRoles.length ? (
              <Button onClick={() => add({})}>{t('setup.person.addAuditor')}</Button>
            ) : (
              <Button onClick={() => remove(offeredRoles.length - 1)}>{t('setup.person.removeAuditor')}</Button>
            )}
          </Form.Item>
        </>
      )}
    </Form.List>
  )
}
