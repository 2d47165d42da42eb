/** A participant's seat in a room: the room state from the server, the media connection, and API calls made from that seat. */
import { useEffect, useState } from 'react'
import type { z } from 'zod'
import type { Operation, ReturnsOf } from '#contract/operation'
import { getGrant, getRoom, type RoomView, type Seat as SeatShape } from '#contract/core/rooms'
import { call, type Input, Problem } from '../../client.ts'
import { useOperation } from '../../query.ts'
import type { Connection, View } from '../../video/connection.ts'
import { joinRoom } from '../../video/index.ts'

export type Seat = z.output<typeof SeatShape>
export type RoomNow = z.output<typeof RoomView>

type Given = { params?: Record<string, string>; query?: object; body?: unknown }

/** Adds the seat's ID and secret to an operation's input. */
export const atSeat = <O extends Operation>({ seatId, key }: Seat, given: Given = {}) =>
  ({ ...given, params: { seatId, ...given.params }, secret: key }) as unknown as Input<O>

/** The state that all room components receive. */
export interface Here {
  seat: Seat
  room: RoomNow
  me: RoomNow['people'][number]
  live: View
  connection: Connection
  /**
   * Calls an operation from this seat.
   * @returns undefined if it failed, in which case the room shows the error
   */
  act: <O extends Operation>(operation: O, given?: Given) => Promise<ReturnsOf<O> | undefined>
}

/** The server pushes changes. Polling covers lost messages and unanswered calls. */
const lookMilliseconds = 5000

/** Connects to the room while the component is mounted. */
export function useSeat(seat: Seat) {
  const [line, setLine] = useState<{ connection: Connection; live: View }>()
  const [problem, setProblem] = useState<Problem>()
  const isOver = line?.live.state === 'ended'
  const request = useOperation(getRoom, atSeat<typeof getRoom>(seat), {
    staleTime: 0,
    ...(!isOver && { refetchInterval: lookMilliseconds }),
  })
  const { refetch, error } = request
  // Ignore cached data from an earlier visit, which may say that the room has ended.
  const room = request.isFetchedAfterMount ? request.data : undefined
  useEffect(() => {
    const connection = joinRoom({
      grant: () =>
        call(getGrant, atSeat<typeof getGrant>(seat)).then(
          ({ grant }) => grant,
          (refused: unknown) => {
            if (refused instanceof Problem && [401, 404, 409].includes(refused.status)) return null
            throw refused
          },
        ),
      onMessage: (_data, from) => void (from === null && refetch()),
    })
    const look = () => setLine({ connection, live: connection.view() })
    const stop = connection.subscribe(look)
    look()
    return () => {
      stop()
      connection.leave()
    }
  }, [seat, refetch])
  const state = line?.live.state
  useEffect(() => void (state !== 'connecting' && state !== undefined && refetch()), [state, refetch])
  // Leave when the server says the room is closed to this seat, even if the media engine is still connected.
  const isOut = request.isFetchedAfterMount && (error ? [401, 404].includes(error.status) : room?.state !== 'OPEN')
  const connection = line?.connection
  useEffect(() => void (isOut && connection?.leave()), [isOut, connection])
  const act: Here['act'] = (operation, given) => {
    setProblem(undefined)
    return call(operation, atSeat<typeof operation>(seat, given))
      .catch((refused: Problem) => {
        setProblem(refused)
        return undefined
      })
      .finally(() => void refetch())
  }
  return { room, error, line, act, problem }
}
