/**
 * One story in Firefox, which government desktops have, and in WebKit, the engine of iPhones. Unlike Chromium's pages, these keep the real
 * time, like a device whose clock is wrong.
 */
import { expect, inject, test } from 'vitest'
import { findProgram, projectionLag } from '#platform'
import { servePages } from '../../server/staticPages.ts'
import { openDemoApp } from '../../server/test/harness/demoApp.ts'
import { signInByName } from '../../server/test/harness/person.ts'
import { createSandbox } from './browsers/driver.ts'
import { firefox } from './browsers/firefox.ts'
import { holdMeeting, printList, saveConsoleForm, type Scene, signIn, watchFilm, writeOffline } from './browsers/story.ts'
import { Tab } from './browsers/tab.ts'
import { webkit } from './browsers/webkit.ts'
import { startFaultProxy } from './faultProxy.ts'

for (const engine of [firefox, webkit]) {
  const missing = engine.programs.filter((program) => findProgram(program) === undefined)
  const isSkipped = missing.length > 0 && process.env['CI'] !== 'true'

  test.skipIf(isSkipped)(`in ${engine.name}, a user signs in, sends photos taken offline, plays a film and saves a form`, async () => {
    expect(missing, 'programs that CI must install').toEqual([])
    await using cleanup = new AsyncDisposableStack()
    const { app } = cleanup.adopt(await openDemoApp(), (demo) => demo.close())
    await servePages(app.http, inject('dist'))
    const url = await app.http.listen({ port: 0, host: '127.0.0.1' })
    const line = cleanup.adopt(await startFaultProxy(Number(new URL(url).port)), (proxy) => proxy.close())
    const sandbox = cleanup.use(await createSandbox())
    const tab = new Tab(await engine.start(sandbox), line.url)
    const scene: Scene = { app, recorder: await signInByName(app, '白云芬', 'RECORDER'), tab, line, folder: sandbox.home }

    const gatheringId = await holdMeeting(scene)
    await expect.poll(() => projectionLag(app.jobsPool, 'sync.changes')).toBe(0)
    await signIn(scene)
    await writeOffline(scene, gatheringId)
    await watchFilm(scene)
    await saveConsoleForm(scene)
    await printList(scene)
  })
}
