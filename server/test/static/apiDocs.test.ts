/** The HTML API documentation covers the whole OpenAPI document and needs no scripts or external resources. */
import { fastify } from 'fastify'
import { expect, test } from 'vitest'
import { operations } from '#contract'
import { readOpenapi } from '#contract/openapi'
import { addDocs } from '#platform'

const app = fastify()
addDocs(app, readOpenapi())

test('/api/openapi.json serves the committed document', async () => {
  const response = await app.inject('/api/openapi.json')
  expect(response.json()).toEqual(readOpenapi())
})

test('the page lists every operation with its path and has no broken links', async () => {
  const { body, headers } = await app.inject('/api/docs')
  expect(headers['content-type']).toBe('text/html; charset=utf-8')
  for (const { id, summary, path, root } of operations) {
    expect(body).toContain(`id="${id}"`)
    expect(body).toContain(summary.zh)
    expect(body).toContain(`${root === true ? '' : '/api'}${path.replaceAll(/:([A-Za-z]+)/g, '{$1}')}`)
  }
  const ids = new Set([...body.matchAll(/ id="([^"]+)"/g)].map((m) => m[1]))
  const dangling = [...body.matchAll(/href="#([^"]+)"/g)].map((m) => m[1]).filter((id) => !ids.has(id))
  expect(dangling).toEqual([])
})

test('the page has no scripts or external resources', async () => {
  const { body, headers } = await app.inject('/api/docs')
  expect(body).not.toMatch(/<script|\son\w+=|style="|(?:src|href)="(?:https?:)?\/\//i)
  expect(headers['content-security-policy']).toContain("default-src 'none'")
  expect((await app.inject('/api/docs.css')).statusCode).toBe(200)
})

test('HTML in the OpenAPI document is escaped', async () => {
  const other = fastify()
  const nasty = '<img src=x onerror=alert(1)>'
  addDocs(other, { ...readOpenapi(), info: { title: nasty, version: nasty, description: nasty } })
  expect((await other.inject('/api/docs')).body).not.toContain('<img')
})
