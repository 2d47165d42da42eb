/** The wizard's first three steps, opened by the one-time link before anybody can sign in. They are saved together. */
import { Button, Checkbox, Result } from 'antd'
import { useEffect, useMemo, useState } from 'react'
import { signIn } from '#contract/portal/identity'
import { proposedSignInPolicy } from '#contract/portal/signInPolicy'
import type { BodyOf } from '#contract/operation'
import { getSetupOptions, initialise, putLogo } from '#contract/administration/setup'
import { Logo, refreshBranding } from '../../../shared/branding.tsx'
import { call } from '../../../shared/client.ts'
import { deviceId, saveLocal } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { LanguageSwitch } from '../../../shared/LanguageSwitch.tsx'
import { useOperation, useAsyncAction } from '../../../shared/query.ts'
import { SessionGate } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import { useToday } from '../../ui/field/today.ts'
import { pageTitle } from '../../ui/navigation.ts'
import { type AdministratorValues, passwordKeys, useAdministratorFields } from './AdministratorFields.tsx'
import { LogoPicker } from './LogoPicker.tsx'
import { type Area, type TopValues, useTopFields } from './TopFields.tsx'
import { steps, Wizard } from './Wizard.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import '../../portal/identity/signInPolicy/translations.ts'
import './translations.ts'

type Values = TopValues & AdministratorValues & { hasSignInPolicy: boolean; hasPhoneKeys: boolean }
type Administrators = BodyOf<typeof initialise>['administrators']

interface Created {
  organisationId: string
  logo: File | undefined
}

/** Saves the three steps and signs the first administrator in. */
async function submit(secret: string, values: Values, administrators: Administrators, logo: File | undefined): Promise<Created> {
  const { nameFull, shortName, kind, sector, areaPath, goLiveOn, displayName } = values
  const organisation = { nameFull, shortName, kind, sector: kind === 'LOCAL_COMMITTEE' ? 'GOV' : sector, areaCode: areaPath.at(-1) ?? '' }
  const policy = values.hasSignInPolicy ? { signInPolicy: { ...proposedSignInPolicy, phoneKeys: values.hasPhoneKeys } } : {}
  const { organisationId } = await call(initialise, { secret, body: { organisation, goLiveOn, displayName, administrators, ...policy } })
  await refreshBranding()
  try {
    const { phone = '', password = '' } = administrators[0] ?? {}
    saveLocal('post', null)
    const me = await call(signIn, { body: { phone, password, deviceId: deviceId() } })
    saveLocal('post', me.posts[0]?.id ?? null)
  } catch {
    // The link is used up by now, so the wizard goes on and asks for a sign-in.
  }
  return { organisationId, logo }
}

/** Uploads the logo, which needs a session that meets the sign-in policy, and opens the next step. */
function NextStep({ organisationId, logo }: Created) {
  useEffect(() => {
    void Promise.resolve(logo && call(putLogo, { params: { organisationId }, body: logo })).then(
      () => location.replace('/console/setup?step=sms'),
      () => location.replace('/console/setup?step=branding'),
    )
  }, [organisationId, logo])
  return <Loading />
}

function FirstSteps({ token, areas, onCreated }: { token: string; areas: readonly Area[]; onCreated: (created: Created) => void }) {
  const t = useT()
  const today = useToday()
  const draft = useDraft<Values>(
    'firstRun',
    {
      areaPath: [],
      kind: 'LOCAL_COMMITTEE',
      sector: 'GOV',
      nameFull: '',
      shortName: '',
      goLiveOn: today,
      displayName: '',
      hasAuditor: false,
      hasSignInPolicy: true,
      hasPhoneKeys: false,
    },
    passwordKeys,
  )
  const { value, change } = draft
  const [index, setIndex] = useState(0)
  const [logo, setLogo] = useState<File>()
  const preview = useMemo(() => logo && URL.createObjectURL(logo), [logo])
  const topFields = useTopFields(areas, draft)
  const people = useAdministratorFields(draft)
  const saving = useAsyncAction(() => submit(token, value, people.administrators, logo))
  const step = steps[index] ?? 'top'
  const missing = (text: string) => text.trim() === '' && t('setup.required')

  async function next(): Promise<void> {
    if (step !== 'administrators') return setIndex(index + 1)
    const created = await saving.run(undefined)
    draft.clear()
    onCreated(created)
  }

  const shared = {
    className: 'wizard-form',
    layout: 'compact',
    draft,
    keepsDraft: true,
    action: saving,
    submitLabel: t(step === 'administrators' ? 'setup.create' : 'setup.next'),
    onSend: next,
    renderMore: () => index > 0 && <Button onClick={() => setIndex(index - 1)}>{t('setup.previous')}</Button>,
  } as const
  const option = (name: 'hasSignInPolicy' | 'hasPhoneKeys', label: string, hint: string) => (
    <div className="field">
      <Checkbox checked={value[name]} onChange={({ target }) => draft.set({ ...value, [name]: target.checked })}>
        {label}
      </Checkbox>
      <p className="hint">{hint}</p>
    </div>
  )

  return (
    <Wizard step={step} isDone={(each) => steps.indexOf(each) < index}>
      {step === 'top' && (
        <Form<Values, void>
          {...shared}
          fields={topFields}
          errors={{ areaPath: missing(value.areaPath.join('')), nameFull: missing(value.nameFull), shortName: missing(value.shortName) }}
        />
      )}
      {step === 'branding' && (
        <Form
          {...shared}
          fields={{ displayName: { type: 'text', label: t('setup.displayName'), longest: 16, wide: true } }}
          errors={{ displayName: missing(value.displayName) }}
        >
          <Field label={t('setup.logo.label')} hint={t('setup.logo.hint')} group>
            <LogoPicker
              preview={preview === undefined ? <Logo size={56} /> : <img src={preview} alt="" height="56" />}
              onPick={setLogo}
              onRemove={logo && (() => setLogo(undefined))}
            />
          </Field>
        </Form>
      )}
      {step === 'administrators' && (
        <Form<Values, void> {...shared} fields={people.groups} errors={people.errors}>
          <div>
            <Button onClick={() => change({ hasAuditor: !value.hasAuditor })}>
              {t(value.hasAuditor ? 'setup.person.removeAuditor' : 'setup.person.addAuditor')}
            </Button>
          </div>
          {option('hasSignInPolicy', t('signInPolicy.enabled'), t('signInPolicy.proposal', proposedSignInPolicy))}
          {option('hasPhoneKeys', t('signInPolicy.phoneKeys'), t('signInPolicy.phoneKeysHint'))}
        </Form>
      )}
    </Wizard>
  )
}

/** @param token from the link that `npm run setup` prints */
export function FirstRun({ token }: { token: string }) {
  const t = useT()
  const { data, error, refetch } = useOperation(getSetupOptions, { secret: token }, { staleTime: Infinity })
  const [created, setCreated] = useState<Created>()
  if (created !== undefined)
    return (
      <SessionGate face="console">
        <NextStep {...created} />
      </SessionGate>
    )
  return (
    <main className="first-run">
      <header className="apart">
        <h1>
          <Logo size={40} /> {t(pageTitle('setup'))}
        </h1>
        <LanguageSwitch className="button outline small" />
      </header>
      {data !== undefined ? (
        <FirstSteps token={token} areas={data.areas} onCreated={setCreated} />
      ) : error?.code === 'SETUP_LINK_INVALID' ? (
        <Result
          status="warning"
          title={t('setup.linkInvalid')}
          subTitle={error.message}
          extra={<Button href="/console">{t('setup.toSignIn')}</Button>}
        />
      ) : error ? (
        <Failed problem={error} retry={() => void refetch()} />
      ) : (
        <Loading />
      )}
    </main>
  )
}
