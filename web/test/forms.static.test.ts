/** A page builds a form from the shared components, so that errors, drafts, conflicts and the keyboard work alike everywhere. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const web = join(import.meta.dirname, '..')
const sources = globSync('*/**/*.{ts,tsx}', { cwd: web })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => !/^(e2e|test)\/|\.test\./.test(path))
  .map((path) => ({ path, code: readFileSync(join(web, path), 'utf8') }))

/** The files that import BaseForm, by reason. */
const baseFormUsers: Readonly<Record<string, string>> = {
  'it is a shared form component': `
    console/ui/field/Form.tsx mobile/ui/form/Form.tsx shared/form/InlineForm.tsx shared/form/SearchForm.tsx`,
  'it renders the forms of the procedure engine, with their own fields and drafts': `
    console/core/cases/CaseForm.tsx console/core/cases/counter/CounterForm.tsx`,
  'it merges another user’s edit topic by topic': `
    console/party-life/meetings/gathering/Minutes.tsx console/party-life/meetings/gathering/Plan.tsx`,
  'a live preview and the confirmation stand beside its fields': `
    console/directory/organisations/changes/ChangeForm.tsx`,
}

const hasFormElement = (code: string): boolean => /(?<!`)<form[\s>/]|createElement\(\s*'form'/.test(code)

/** `Form.Item` only lays out a field, so any file may use it. */
function usesAntdForm(code: string): boolean {
  const imported = /import \{[^}]*\bForm\b(?: as (\w+))?[^}]*\} from 'antd'/.exec(code)
  if (imported === null) return /from 'antd\/(es|lib)\/form'/.test(code)
  const name = imported[1] ?? 'Form'
  return new RegExp(String.raw`<${name}[\s<>/]|\b${name}\.useForm\b`).test(code)
}

const importsBaseForm = (code: string): boolean => /import \{[^}]*\bBaseForm\b[^}]*\} from/.test(code)

const listFiles = (matches: (code: string) => boolean): string[] =>
  sources.flatMap(({ path, code }) => (matches(code) ? [path] : [])).toSorted()

test.each([
  ['<form onSubmit={save}>', true],
  ['<form\n  noValidate>', true],
  ['<form>', true],
  ['<Form onSend={save}>', false],
  ['/** Renders no `<form>`. */', false],
])('%j has a form element: %s', (code, expected) => {
  expect(hasFormElement(code)).toBe(expected)
})

test.each([
  ["import { Button, Form } from 'antd'; <Form onFinish={save}>", true],
  ["import { Form as AntForm } from 'antd'; <AntForm<Values>>", true],
  ["import { Form } from 'antd'; Form.useForm()", true],
  ["import { Form } from 'antd'; <Form.Item>", false],
  ["import { Button } from 'antd'; import { Form } from './Form.tsx'; <Form onSend={save}>", false],
])('%j uses antd’s Form: %s', (code, expected) => {
  expect(usesAntdForm(code)).toBe(expected)
})

test('only BaseForm has a form element; use the app’s Form, InlineForm or SearchForm', () => {
  expect(listFiles(hasFormElement)).toEqual(['shared/form/BaseForm.tsx'])
})

test('no file uses antd’s Form', () => {
  expect(listFiles(usesAntdForm)).toEqual([])
})

test('only the listed files import BaseForm', () => {
  const listed = Object.values(baseFormUsers).flatMap((names) => names.trim().split(/\s+/))
  expect(listFiles(importsBaseForm)).toEqual(listed.toSorted())
})
