/** The office face: organisation tree on the left, one page of the selected organisation in the middle, the record beside it. */
import { type ComponentType, Fragment, type ReactNode } from 'react'
import { holds } from '#contract/roles'
import { LocalRules } from '../shared/localRules.ts'
import { SessionGate } from '../shared/session.tsx'
// What all pages share stands before what a page has of its own, and paper after both: of equal rules the last holds.
import './console.css'
import './field/field.css'
import './list/list.css'
import './gathering/gathering.css'
import { isCounter, Keeping } from './counter/keeping.ts'
import { Frame } from './frame/Frame.tsx'
import { Looks } from './frame/Looks.tsx'
import { Undoing } from './frame/undo.tsx'
import './narrow.css'
import './print.css'

/** @param around what another build puts around all pages, once somebody is signed in */
export function Console({ around: Around = Fragment }: { around?: ComponentType<{ children: ReactNode }> }) {
  return (
    <Looks>
      <SessionGate face="console" prefers={(post) => holds(post.role, 'read:organisation')}>
        <LocalRules />
        {isCounter() && <Keeping />}
        <Undoing>
          <Around>
            <Frame />
          </Around>
        </Undoing>
      </SessionGate>
    </Looks>
  )
}
