import { describe, expect, it } from 'vitest'
import { isMobileAppPath } from './addresses.ts'

describe('the service worker serves the mobile app', () => {
  it.each([
    '/',
    '/meetings',
    '/meetings/a/b/sign-in',
    '/me/attendance',
    '/consoles',
    '/apiary',
    '/verifying',
    '/pass',
    '/services/life.birth',
  ])('at %s', (path) => {
    expect(isMobileAppPath(path)).toBe(true)
  })
  it.each([
    '/console',
    '/console/members',
    '/screen',
    '/verify',
    '/api',
    '/api/me',
    '/assets/x.js',
    '/metrics',
    '/yigongli.webmanifest',
    '/feeds/a.ics',
    '/feeds/news/1',
    '/tv',
    '/exhibition/kiosk/1',
  ])('but not at %s', (path) => {
    expect(isMobileAppPath(path)).toBe(false)
  })
})
