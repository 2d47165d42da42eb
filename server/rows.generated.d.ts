// Written by `npm run generate`; do not edit.
import '#platform'

declare module './platform/db/rows.ts' {
  interface TableRows {
    'platform.account': {
      id: string
      name: string
      phoneHash: Buffer
      phoneSealed: Buffer
      passwordHash: string | null
      subjectId: string | null
      createdAt: string
      closedAt: string | null
      personId: string | null
      mustChangePassword: boolean
      passwordAcceptedAt: string | null
      suspendedAt: string | null
      suspensionCause: string | null
      suspensionReason: string | null
      resumedOn: string | null
      purgedSignInAt: string | null
      purgedUseOn: string | null
      acceptedPasswordHashes: string[]
      isDeceased: boolean
    }
    'platform.agreement': {
      county: string
      id: string
      operation: string
      needs: string
      nodeId: string
      path: string
      about: unknown
      askedSealed: Buffer
      hash: Buffer
      accountId: string
      postId: string
      byName: string
      concerns: string[]
      fetched: boolean
      state: string
      madeAt: string
      goodUntil: string
      decidedBy: string | null
      decidedByName: string
      decidedAt: string | null
      reason: string
      matter: Buffer | null
    }
    'platform.attempt': {
      kind: string
      key: Buffer
      windowStart: string
      count: number
    }
    'platform.audit': {
      county: string
      id: string
      at: string
      operation: string
      accountId: string | null
      actorName: string
      postId: string | null
      postRole: string | null
      purpose: string | null
      subjectId: string | null
      rowCount: number
      transaction: string
      postNodeId: string | null
    }
    'platform.backfill': {
      name: string
      position: unknown
      batches: number
    }
    'platform.blob': {
      sha256: Buffer
      bytes: number
      mediaType: string
      storedAt: string
      keySealed: Buffer | null
      convertAfter: string | null
    }
    'platform.consequence': {
      id: string
      causeId: string
      kind: string
      record: unknown
      before: unknown
      after: unknown
      recordedAt: string
      undoneOn: string | null
    }
    'platform.daily_quota': {
      accountId: string
      kind: string
      day: string
      used: number
      requests: unknown
    }
    'platform.event': {
      county: string
      id: string
      position: number
      transaction: string
      type: string
      nodeId: string
      path: string
      subjectId: string
      accountId: string | null
      postId: string | null
      data: unknown
      at: string
    }
    'platform.expired_notification': {
      accountId: string
      once: string
    }
    'platform.external_identity': {
      accountId: string
      provider: string
      tenant: string
      subjectSealed: Buffer
      subjectHash: Buffer
      notifies: boolean
      boundAt: string
      isRefused: boolean
    }
    'platform.factor_challenge': {
      sessionId: string
      purpose: string
      accountId: string
      sealed: Buffer
      expiresAt: string
    }
    'platform.file': {
      id: string
      accountId: string
      sha256: Buffer
      sourceSha256: Buffer
      name: string
      mediaType: string
      bytes: number
      createdAt: string
      ofOffice: boolean
      sweepAfter: string | null
    }
    'platform.file_hold': {
      fileId: string
      holder: string
      recordId: string
    }
    'platform.file_key': {
      storageKey: string
      keySealed: Buffer
      bytes: number
    }
    'platform.idempotent_request': {
      fingerprint: Buffer
      response: Buffer | null
      expiresAt: string
    }
    'platform.job_failure': {
      job: string
      item: string
      error: string
      failedAt: string
    }
    'platform.notification': {
      accountId: string
      id: string
      at: string
      kind: string
      title: unknown
      body: unknown
      because: unknown
      href: string
      readAt: string | null
      digestedAt: string | null
      once: string
    }
    'platform.notification_choice': {
      accountId: string
      muted: string[]
      digest: boolean
      sms: boolean
    }
    'platform.one_time_code': {
      phoneHash: Buffer
      codeHash: Buffer
      expiresAt: string
      attempts: number
      seed: Buffer | null
    }
    'platform.outgoing': {
      id: string
      sealed: Buffer
      madeAt: string
      goodUntil: string
      tries: number
      nextTryAt: string
      retryMinutes: number[]
    }
    'platform.pending_key': {
      key: string
      dueAt: string
      removingSince: string | null
    }
    'platform.phone_key': {
      id: string
      accountId: string
      deviceId: string
      sealed: Buffer
      wrongPins: number
      challenge: string | null
      challengeExpiresAt: string | null
      createdAt: string
    }
    'platform.post': {
      id: string
      accountId: string
      role: string
      nodeId: string
      fromDay: string
      untilDay: string | null
      grantedBy: string | null
      grantedAt: string
    }
    'platform.projection': {
      name: string
      transaction: string
      position: number
      movedAt: string
      failure: string | null
    }
    'platform.push_subscription': {
      accountId: string
      deviceId: string
      addressHash: Buffer
      subscriptionSealed: Buffer
      createdAt: string
    }
    'platform.recovery_code': {
      accountId: string
      codeHash: Buffer
    }
    'platform.rekeyed': {
      name: string
      bears: string
      after: string[] | null
      done: boolean
    }
    'platform.second_factor': {
      id: string
      accountId: string
      kind: string
      name: string
      sealed: Buffer
      counter: number
      createdAt: string
    }
    'platform.session': {
      id: string
      accountId: string
      tokenHash: Buffer
      deviceId: string
      deviceName: string
      createdAt: string
      usedOn: string
      expiresAt: string
      revokedAt: string | null
      provenAt: string
      verifiedAt: string | null
      idleFrom: string | null
      factorAt: string | null
      keyVerifiedAt: string | null
    }
    'platform.sign_in_policy': {
      id: boolean
      enabled: boolean
      idleMinutes: number
      maxSessionHours: number
      passwordDays: number | null
      disuseDays: number | null
      allowedNetworks: string[]
      noiseSeed: string
      statisticsNoise: boolean | null
      allowsPin: boolean
    }
    'platform.syslog_cursor': {
      isOnly: boolean
      transaction: string
      id: string
      isFailing: boolean
    }
    'platform.text_message': {
      accountId: string
      id: string
      at: string
      body: string
    }
    'platform.trusted_key': {
      purpose: string
      kid: string
      holderId: string | null
      name: string
      area: string
      publicX: string
      publicY: string
      validFrom: string
      validUntil: string | null
    }
    'platform.video_room': {
      id: string
      recorded: string[]
      muted: string[]
      outSince: unknown
    }
    'platform.video_stay': {
      id: string
      note: unknown
      seenAt: string
    }
    'platform.withdrawal': {
      purpose: string
      kid: string
      asOf: string
      at: string
      byName: string
      reason: string
    }
    'platform.witness_end': {
      publicKey: string
      number: number
      hash: Buffer
      at: string
      signature: Buffer
    }
    'areas.area': {
      code: string
      name: string
      shortName: string
      level: string
      parentCode: string | null
      above: string[]
      children: number
      pinyin: string
      initials: string
      newCode: string | null
      formerNames: string[]
      successorCode: string | null
      retiredOn: string | null
      isWithdrawn: boolean
    }
    'organisations.affiliation': {
      organisationId: string
      validFrom: string
      validTo: string | null
      parentId: string | null
      path: string
      nameFull: string
      name: string
      shortName: string
      formerKind: string | null
    }
    'organisations.change': {
      id: string
      organisationId: string
      organisationName: string
      kind: string
      documentNo: string
      decidedOn: string
      effectiveOn: string
      note: string
      otherId: string | null
      content: unknown
      contentHash: Buffer
      byAccount: string
      byName: string
      at: string
      replaced: unknown
      voidReason: string | null
      voidedByName: string | null
      voidedAt: string | null
    }
    'organisations.exception': {
      organisationId: string
      ruleId: string
      documentNo: string
      reason: string
      fromDay: string
      untilDay: string | null
    }
    'organisations.go_live': {
      organisationId: string
      day: string
    }
    'organisations.organisation': {
      id: string
      orgCode: string | null
      nameFull: string
      name: string
      shortName: string
      pinyin: string
      initials: string
      kind: string
      sector: string
      unitSituation: string
      units: unknown
      parentId: string | null
      path: string
      county: string
      areaCode: string
      establishedOn: string
      dissolvedOn: string | null
      children: number
      below: number
      version: number
      leaderId: string | null
      particulars: unknown
      establishedPrecision: string
      arrivedOn: string | null
      admitsMembers: boolean | null
      admitsMembersDocument: string | null
    }
    'organisations.term': {
      organisationId: string
      seq: number
      startOn: string
      nominalEndOn: string
      extendedTo: string | null
      seats: unknown
    }
    'agencies.agency': {
      id: string
      name: string
      kind: string
      areaCode: string
      county: string
      parentId: string | null
      path: string
      address: string
      phone: string
      hours: string
      closedOn: string | null
      successorId: string | null
      version: number
    }
    'agencies.charge': {
      areaCode: string
      matter: string
      agencyId: string
    }
    'agencies.served_bounds': {
      areaCode: string
      west: number
      east: number
      south: number
      north: number
    }
    'cascades.pending': {
      id: number
      nodeId: string
      oldPath: string | null
      dueAt: string
    }
    'provisions.confirmation': {
      ruleId: string
      ruleVersion: string
      byName: string
      confirmedAt: string
    }
    'provisions.provision': {
      id: string
      county: string
      ruleId: string
      fromDay: string
      params: unknown
      source: string
      article: string | null
      byName: string
      madeAt: string
      contentHash: Buffer
    }
    'holidays.schedule': {
      year: number
      source: string
      holidays: unknown
      workdays: unknown
      version: number
      updatedAt: string
    }
    'persons.death': {
      id: string
      identitySealed: Buffer
      identityHash: Buffer
      recordedOn: string
    }
    'persons.deceased': {
      id: string
      deathId: string
    }
    'persons.follow_up': {
      deathId: string
      reference: string
      recordId: string
      nodeId: string
    }
    'persons.person': {
      id: string
      name: string
      identitySealed: Buffer | null
      identityHash: Buffer | null
      provenOn: string | null
      counties: string[]
    }
    'registers.entry': {
      county: string
      id: string
      version: number
      latest: boolean
      register: string
      organisationId: string
      path: string
      name: string
      foundBy: string
      answers: unknown
      untilOn: string | null
      gone: boolean
      batchId: string | null
      accountId: string | null
      byName: string
      onDay: string
      outline: unknown
    }
    'maps.base': {
      areaCode: string
      kind: string
      approval: string
      addressSealed: Buffer | null
    }
    'maps.boundary': {
      areaCode: string
      place: number
      name: string
      code: string | null
      rings: unknown
    }
    'members.affiliation': {
      county: string
      id: string
      memberId: string
      organisationId: string
      validFrom: string
      validTo: string | null
      groupId: string | null
      said: boolean
    }
    'members.change': {
      county: string
      id: string
      memberId: string
      organisationId: string
      onDay: string
      kind: string
      gain: number
      otherId: string | null
      paper: string
      recordedAt: string
      place: number
      caseId: string | null
      replaced: unknown
      enteredOn: string | null
    }
    'members.member': {
      county: string
      id: string
      organisationId: string
      path: string
      groupId: string | null
      name: string
      pinyin: string
      initials: string
      gender: string
      identitySealed: Buffer
      identityHash: Buffer
      identityMasked: string
      ethnicity: string
      bornOn: string
      education: string
      stage: string
      joinedOn: string | null
      fullMemberOn: string | null
      work: string
      phoneSealed: Buffer | null
      phoneHash: Buffer | null
      phoneMasked: string
      landline: string
      address: string
      membership: string
      contact: string
      lostContactSince: string | null
      mobility: string
      flowDestination: string
      rightsSuspendedUntil: string | null
      version: number
      contentHash: Buffer
      plain: string
      upper: string
      leftOn: string | null
      formerCounties: string[]
      earlierStages: unknown
      phoneBy: string | null
      formerSealed: Buffer | null
      monthOnly: unknown
    }
    'members.merge': {
      county: string
      id: string
      keptId: string
      duplicateId: string
      replaced: unknown
      byName: string
      mergedAt: string
      undoneByName: string | null
      undoneAt: string | null
    }
    'members.rest': {
      county: string
      memberId: string
      fromDay: string
      untilDay: string
    }
    'members.tally': {
      county: string
      organisationId: string
      path: string
      allMembers: number
      fullMembers: number
      floating: number
    }
    'members.voided_change': {
      county: string
      id: string
      memberId: string
      organisationId: string
      onDay: string
      kind: string
      gain: number
      otherId: string | null
      paper: string
      recordedAt: string
      place: number
      correctionId: string
      amendedTo: string | null
      reason: string
      byName: string
      voidedAt: string
    }
    'exchange.held': {
      stamp: number
      number: number
      previous: number
      code: string
    }
    'exchange.incoming': {
      stream: string
      key: string
      stamp: number
      place: number
      valueSealed: Buffer | null
      waits: boolean
      refusal: unknown
    }
    'exchange.journal': {
      id: number
      at: string
      code: string
      numbers: number[]
    }
    'exchange.link': {
      isIt: boolean
      peer: unknown
      offered: unknown
      offeredBy: string | null
      offeredByName: string | null
      clock: number
      heard: unknown
      typed: number | null
      reach: number
      owesReceipt: boolean
    }
    'exchange.notice': {
      id: string
      organisationId: string
      title: string
      text: string
      fromOn: string
      untilOn: string
      contentHash: string
    }
    'exchange.notice_shown': {
      id: string
      contentHash: string
      fromOn: string
      untilOn: string
    }
    'exchange.outgoing': {
      stream: string
      key: string
      turn: number
      valueSealed: Buffer
      packageId: string | null
      keptBy: string | null
    }
    'exchange.package': {
      id: string
      number: number
      stamp: number
      previous: number
      code: string
      count: number
      letterSealed: Buffer
      madeAt: string
      madeBy: string
      madeByName: string
      approvedByName: string | null
      hasLeft: boolean
      confirmedAt: string | null
      emptied: unknown
    }
    'exchange.roster_due': {
      organisationId: string
    }
    'staffing.vacancy': {
      source: string
      recordId: string
      county: string
      placeId: string
      placePath: string
      role: string
      missing: number
      steps: unknown
      since: string
    }
    'cases.calendar': {
      one: boolean
      edition: Buffer
    }
    'cases.case': {
      county: string
      id: string
      number: string
      procedure: string
      version: number
      state: string
      areaCode: string
      applicantId: string | null
      openedOn: string
      dueOn: string | null
      lookOn: string | null
      closedOn: string | null
      entries: number
      keySealed: Buffer | null
      secretSealed: Buffer | null
      secretHash: Buffer | null
      organisationId: string | null
      filed: string | null
      receivedBy: string
      late: boolean
      shownBelow: string | null
      shownOn: string | null
      aboutId: string | null
      dueAt: string | null
      tripsBefore: number | null
      tripsNow: number | null
      packed: boolean
      former: string | null
      shownAt: string | null
    }
    'cases.concerned': {
      county: string
      caseId: string
      field: string
      name: string
      identitySealed: Buffer | null
      identityHash: Buffer | null
      phoneSealed: Buffer | null
      phoneHash: Buffer | null
      memberId: string | null
      openedOn: string
    }
    'cases.entry': {
      county: string
      id: string
      caseId: string
      place: number
      step: string
      side: string
      nodeId: string | null
      accountId: string | null
      onDay: string
      at: string
      state: string
      answers: Buffer | null
      byName: string | null
    }
    'cases.lease': {
      county: string
      id: string
      nodeId: string
      accountId: string
      first: string
      count: number
      at: string
    }
    'cases.packed': {
      county: string
      caseId: string
      entries: Buffer
    }
    'cases.slip': {
      county: string
      id: string
      number: string
      caseId: string
      nodeId: string
      takenOn: string
      secretSealed: Buffer | null
      secretHash: Buffer | null
    }
    'cases.turn': {
      county: string
      id: string
      caseId: string
      side: string
      nodeId: string | null
      path: string | null
      personId: string | null
      since: string
      dueOn: string | null
      doneOn: string | null
      raised: boolean
      first: boolean
      may: string
      hands: string[]
      remindOn: string | null
      stands: string | null
      dueAt: string | null
      follows: boolean
      standsInFor: string | null
    }
    'certificates.edition': {
      county: string
      caseId: string
      edition: number
      place: number
      office: string
      issuedAt: string
      state: string
      endedOn: string | null
      actId: string | null
      reason: Buffer | null
    }
    'services.catalogue_confirmation': {
      organisationId: string
      byName: string
      confirmedAt: string
    }
    'services.past_sheet': {
      id: string
      nodeId: string
      name: string
      byName: string
      madeAt: string
      cases: number
    }
    'services.standard': {
      id: string
      code: string
      kind: string
      areaCode: string
      text: string
      source: string
      fromDay: string
      untilDay: string | null
      agencyId: string
    }
    'services.version': {
      code: string
      version: number
      fromDay: string
      item: unknown
      amendmentId: string
      source: string
      byName: string
      madeAt: string
      contentHash: Buffer
    }
    'reports.book': {
      county: string
      version: number
      book: unknown
      byName: string
      onDay: string
    }
    'reports.report': {
      county: string
      id: string
      number: string
      areaCode: string
      category: string
      ownership: string
      source: string
      words: string
      address: string
      spot: number[] | null
      photoHash: Buffer | null
      madeAt: string
      movedAt: string
      state: string
      isOpen: boolean
      entries: number
      holderId: string | null
      dueAt: string | null
      unit: string | null
      unitId: string | null
      answerBy: string | null
      answeredAt: string | null
      handovers: number
      forwarded: number
      reopened: boolean
      solved: boolean | null
      verdict: string | null
      others: number
      repeats: number
      shownArea: string | null
      shownSpot: number[] | null
      summary: string
      photoIds: string[]
      version: number
      withdrawn: boolean
      mentions: boolean
      beforeFileIds: string[]
      afterFileIds: string[]
    }
    'reports.reporter': {
      county: string
      id: string
      sealed: Buffer
      unsealed: unknown
    }
    'reports.token': {
      county: string
      id: string
      caseId: string | null
      secretHash: Buffer
      part: string
      isTold: boolean
      madeAt: string
      ownCaseId: string | null
      wasComplaint: boolean
    }
    'partners.delivery': {
      county: string
      id: string
      partnerId: string
      type: string
      subject: string
      data: unknown
      madeAt: string
      state: string
      nextAt: string
      attempts: number
      failure: string | null
      status: number | null
    }
    'partners.order': {
      county: string
      partnerId: string
      orderNumber: string
      tokenId: string
      caseId: string
      number: string
    }
    'partners.partner': {
      id: string
      agencyId: string
      county: string
      name: string
      kind: string
      keyHash: Buffer | null
      webhook: string
      signingSealed: Buffer
      version: number
      keyedBy: string | null
    }
    'stations.day': {
      county: string
      stationId: string
      day: string
      taken: number
      ahead: number
    }
    'stations.ticket': {
      county: string
      stationId: string
      day: string
      number: number
      id: string
      lane: string
      state: string
      desk: number | null
      calls: number
    }
    'rooms.callee': {
      county: string
      roomId: string
      unitId: string
      position: number
      name: string
      phone: string
      accountIds: string[]
    }
    'rooms.invitation': {
      county: string
      roomId: string
      id: string
      byName: string
      until: string
      stayUntil: string | null
    }
    'rooms.message': {
      county: string
      roomId: string
      id: string
      at: string
      seatId: string | null
      text: unknown
    }
    'rooms.picture': {
      county: string
      roomId: string
      id: string
      at: string
      use: string
      seatId: string
      byName: string
      ofName: string
      ofAccountId: string | null
    }
    'rooms.recording': {
      county: string
      roomId: string
      id: string
      accountId: string | null
      name: string
      startedAt: string
      seconds: number
    }
    'rooms.ring': {
      county: string
      roomId: string
      accountId: string
      whom: string
      byName: string
      at: string
      state: string
    }
    'rooms.room': {
      county: string
      id: string
      organisationId: string
      kind: string
      subjectId: string
      title: string
      href: string
      openedAt: string
      endedAt: string | null
      recordingSince: string | null
      recordingSeatId: string | null
      shownId: string | null
      isAllMuted: boolean
      spotlightSeatId: string | null
      rollCall: unknown
    }
    'rooms.seat': {
      county: string
      roomId: string
      id: string
      accountId: string | null
      invitationId: string | null
      name: string
      part: string
      since: string
      consents: boolean | null
      consentedAt: string | null
      removed: boolean
      isMuted: boolean | null
      unmuteRequestedAt: string | null
    }
    'rooms.span': {
      county: string
      roomId: string
      id: string
      seatId: string
      cameAt: string
      wentAt: string | null
    }
    'library.asset': {
      id: string
      organisationId: string
      path: string
      title: string
      fileName: string
      bytes: number
      createdBy: string | null
      createdAt: string
      state: string
      run: number
      starts: number
      percent: number
      failure: unknown
      kind: string | null
      originalSeconds: number | null
      durationSeconds: number | null
      trimStart: number | null
      trimEnd: number | null
      licenceEndsOn: string | null
      originalFileId: string | null
      downloadFileId: string | null
      posterFileId: string | null
      version: number
      notices: unknown
    }
    'library.audio_track': {
      assetId: string
      language: string
      audioAssetId: string
    }
    'library.caption': {
      assetId: string
      language: string
      cues: unknown
      notices: unknown
      revision: string
    }
    'library.comment': {
      id: string
      assetId: string
      path: string
      atSeconds: number
      text: string
      accountId: string
      authorName: string
      createdAt: string
    }
    'library.film': {
      id: string
      county: string
      organisationId: string
      audiencePath: string
      title: string
      kind: string
      synopsis: string
      assetId: string | null
      source: string
      durationSeconds: number
      releasedAt: string
      endsOn: string
    }
    'library.hold': {
      assetId: string
      holderId: string
    }
    'library.rendition': {
      assetId: string
      name: string
      fileId: string
      playlist: string
      bandwidth: number
      width: number | null
      height: number | null
    }
    'library.upload_part': {
      assetId: string
      endOffset: number
      startOffset: number
      storageKey: string
      storedAt: string
    }
    'news.article': {
      id: string
      organisationId: string
      path: string
      state: string
      content: unknown
      fileIds: string[]
      authors: unknown
      editorName: string
      revision: number
      version: number
      updatedAt: string
    }
    'news.channel': {
      id: string
      organisationId: string
      name: string
      position: number
      isHidden: boolean
    }
    'news.favourite': {
      accountId: string
      itemId: string
      addedAt: string
    }
    'news.placement': {
      itemId: string
      organisationId: string
      county: string
      channelId: string
      isPinned: boolean
      isLead: boolean
    }
    'news.publication': {
      id: string
      kind: string
      revision: number
      organisationId: string
      audiencePath: string
      channelId: string
      title: string
      summary: string
      thumbnailId: string | null
      searchText: string
      grams: string[]
      content: unknown
      publishedAt: string
      titleVector: unknown
      textVector: unknown
    }
    'news.revision': {
      articleId: string
      number: number
      content: unknown
      authorName: string
      submittedAt: string
    }
    'news.submission': {
      id: string
      articleId: string
      organisationId: string
      path: string
      superiorId: string
      channelId: string
      state: string
      reason: string
      submittedAt: string
    }
    'live.broadcast': {
      id: string
      organisationId: string
      title: string
      speaker: string
      announcement: string
      audience: string
      startsAt: string
      endsAt: string
      standbyFileId: string | null
      state: string
      streamKeyHash: Buffer | null
      hasSourceFailed: boolean
      lastSegmentAt: string | null
      cutOffReason: string | null
      replayAssetId: string | null
      isReplayShown: boolean
      version: number
      formerTitles: string[]
      formerStarts: unknown
    }
    'live.segment': {
      broadcastId: string
      sequence: number
      part: number
      startSeconds: number
      seconds: number
    }
    'terminals.film': {
      id: string
      title: string
      durationSeconds: number
    }
    'terminals.pairing': {
      terminalId: string
      code: string
      expiresAt: string
    }
    'terminals.play': {
      terminalId: string
      id: string
      filmId: string
      startedAt: string
      seconds: number
    }
    'terminals.slot': {
      id: string
      organisationId: string
      path: string
      weekday: number
      time: string
      filmId: string
    }
    'terminals.terminal': {
      id: string
      organisationId: string
      path: string
      name: string
      pairedAt: string
      unpairedAt: string | null
      seenAt: string
      lineupVersion: string | null
      isCurrent: boolean
      usedBytes: number
      freeBytes: number | null
      fault: string | null
      faultSince: string | null
      repairedAt: string | null
      repairNote: string | null
    }
    'meetings.amendment': {
      county: string
      id: string
      gatheringId: string
      at: string
      accountId: string
      byName: string
      field: string
      old: string
      new: string
      reason: string
    }
    'meetings.attendance': {
      county: string
      gatheringId: string
      memberId: string
      name: string
      capacity: string
      hasVote: boolean
      expected: boolean
      state: string
      leaveReason: string | null
      leaveNote: string
      confirmedBy: string | null
      deviceAt: string | null
      confirmedAt: string | null
      comingAt: string | null
      markedBy: string | null
    }
    'meetings.contribution': {
      county: string
      id: string
      gatheringId: string
      memberId: string
      name: string
      text: string
      fileId: string | null
      deviceAt: string
      receivedAt: string
      counts: boolean | null
      decidedName: string
    }
    'meetings.exemption': {
      county: string
      id: string
      organisationId: string
      path: string
      memberId: string
      name: string
      year: number
      reason: string
      endedOn: string | null
      byName: string
      visits: unknown
      version: number
    }
    'meetings.gathering': {
      county: string
      id: string
      organisationId: string
      path: string
      groupId: string | null
      title: string
      state: string
      mode: string
      place: string
      plannedStart: string
      plannedEnd: string | null
      actualStart: string | null
      actualEnd: string | null
      heldOn: string | null
      hostId: string | null
      hostName: string
      recorderAccountId: string | null
      recorderName: string
      confirmedAccountId: string | null
      confirmedName: string
      confirmedAt: string | null
      agenda: unknown
      speeches: unknown
      minutes: string
      resolutions: unknown
      fileIds: string[]
      lateEntry: boolean
      lateReason: string
      cancelReason: string
      digest: Buffer | null
      expected: number
      present: number
      version: number
      contentHash: Buffer
      recordHash: Buffer | null
      guests: unknown
      told: unknown
      hands: string[]
      revision: number
      revisedAt: string
      imported: boolean
      forYear: number | null
    }
    'meetings.segment': {
      county: string
      id: string
      gatheringId: string
      kind: string
      place: number
      valid: boolean | null
      eligible: number | null
      present: number | null
      need: number | null
      sentence: unknown
      ruleId: string | null
      ruleVersion: string | null
      plannedStart: string
    }
    'meetings.signature': {
      county: string
      gatheringId: string
      capacity: string
      accountId: string
      byName: string
      at: string
    }
    'questionbank.question': {
      id: string
      organisationId: string
      usage: string
      type: string
      topic: string
      stem: string
      isRetired: boolean
      fingerprint: Buffer
      contentHash: Buffer
      version: number
      position: number
    }
    'questionbank.revision': {
      questionId: string
      version: number
      content: unknown
      authorName: string
      savedAt: string
    }
    'study.assignment': {
      id: string
      organisationId: string
      title: string
      audience: string
      packIds: string[]
      dueOn: string | null
      isEnded: boolean
      createdAt: string
      version: number
    }
    'study.collective': {
      county: string
      gatheringId: string
      organisationId: string
      items: unknown
      addedLater: boolean
      version: number
    }
    'study.completion': {
      memberId: string
      packId: string
      title: string
      minutes: number
      completedOn: string
      isRequired: boolean
    }
    'study.document': {
      fileId: string
      pages: unknown
    }
    'study.imported_hours': {
      county: string
      id: string
      memberId: string
      organisationId: string
      path: string
      period: string
      countedOn: string
      title: string
      training: boolean
      minutes: number
    }
    'study.learned': {
      county: string
      gatheringId: string
      memberId: string
      organisationId: string
      path: string
      heldOn: string
      minutes: number
      training: boolean
    }
    'study.pack': {
      county: string
      id: string
      organisationId: string
      path: string
      title: string
      summary: string
      parts: unknown
      bytes: number
      minutes: number
      expiresOn: string | null
      publishedAt: string
      withdrawnAt: string | null
      withdrawReason: string
      version: number
      contentHash: Buffer
      isPublished: boolean
      pending: unknown
      review: unknown
      topic: string
      titleVector: unknown
      textVector: unknown
    }
    'study.progress': {
      memberId: string
      packId: string
      partIds: string[]
    }
    'study.question': {
      county: string
      id: string
      organisationId: string
      path: string
      memberId: string
      byName: string
      packId: string | null
      about: string
      text: string
      askedAt: string
      answer: string
      answeredBy: string
      answeredAt: string | null
    }
    'reviews.amendment': {
      county: string
      id: string
      organisationId: string
      year: string
      memberId: string
      path: string
      at: string
      accountId: string
      byName: string
      field: string
      sealed: Buffer
    }
    'reviews.box': {
      county: string
      organisationId: string
      year: string
      id: string
      keySealed: Buffer
      keeperId: string | null
      lost: boolean
    }
    'reviews.keeper': {
      id: string
      seenAt: string
      doubtedAt: string | null
    }
    'reviews.oath': {
      county: string
      gatheringId: string
      organisationId: string
      path: string
      note: string
    }
    'reviews.person': {
      county: string
      organisationId: string
      year: string
      memberId: string
      path: string
      name: string
      probationary: boolean
      assessmentSealed: Buffer | null
      paper: unknown
      phones: unknown
      masses: unknown
      grade: string | null
      opinionSealed: Buffer | null
      version: number
      hasLeft: boolean
    }
    'reviews.review': {
      county: string
      organisationId: string
      year: string
      path: string
      state: string
      gatheringId: string | null
      preparation: unknown
      people: number
      massVoters: number
      overReason: string
      ruleVersion: string | null
      closedOn: string | null
      closedByName: string
      version: number
      ballots: number
    }
    'reviews.talk': {
      county: string
      id: string
      organisationId: string
      path: string
      day: string
      memberId: string
      name: string
      otherMemberId: string
      otherName: string
      forYear: number | null
    }
    'reviews.voter': {
      county: string
      organisationId: string
      year: string
      memberId: string
      path: string
      blinded: Buffer | null
    }
    'duties.duty': {
      county: string
      organisationId: string
      path: string
      ruleId: string
      period: string
      periodStart: string
      periodEnd: string
      state: string
      required: number
      done: number
      gatheringIds: string[]
      why: unknown
      ruleVersion: string
      metOn: string | null
      dueOn: string | null
    }
    'duties.last_year': {
      county: string
      organisationId: string
      year: number
      duties: unknown
    }
    'duties.outlook': {
      county: string
      organisationId: string
      path: string
      lookAgainOn: string
      remindedOn: string | null
    }
    'duties.reminder': {
      county: string
      organisationId: string
      ruleId: string
      period: string
      batchId: string
      sentAt: string
      sentBy: string
      senderName: string
      senderOrganisation: string
    }
    'floating.copy': {
      county: string
      id: string
      passId: string
      kind: string
      list: number
      place: number
      status: number
      kid: string
      text: string
      twin: string
      keyThumbprint: string | null
      madeAt: string
    }
    'floating.door_check': {
      county: string
      id: string
      organisationId: string
      path: string
      gatheringId: string
      memberId: string | null
      copyId: string | null
      outcome: string
      sentence: unknown
      name: string
      branch: string
      admitted: boolean
      note: string
      byName: string
      deviceAt: string
      receivedAt: string
      elsewhere: boolean
      contentHash: Buffer
    }
    'floating.entry': {
      county: string
      id: string
      registrationId: string
      action: string
      onDay: string
      at: string
      side: string
      byName: string
      how: string
      note: string
      contentHash: Buffer
      letterOf: string | null
      letterCode: string | null
    }
    'floating.host_place': {
      county: string
      organisationId: string
      address: string
      hours: string
      languages: string[]
      route: string
      phone: string
      takesIn: boolean
      version: number
    }
    'floating.issuer_key': {
      county: string
      kid: string
      id: string
      organisationId: string
      privateSealed: Buffer
    }
    'floating.letter_count': {
      county: string
      organisationId: string
      year: number
      last: number
    }
    'floating.open_gathering': {
      county: string
      gatheringId: string
      organisationId: string
    }
    'floating.opinion': {
      county: string
      registrationId: string
      year: number
      text: string
      hostName: string
      byName: string
      at: string
    }
    'floating.participation': {
      county: string
      id: string
      registrationId: string | null
      memberId: string
      name: string
      organisationId: string
      path: string
      hostCounty: string | null
      hostId: string | null
      hostPath: string | null
      hostName: string
      gatheringId: string | null
      outside: string | null
      title: string
      kinds: string[]
      onDay: string
      attendance: string
      recordedBy: string
      dispute: string | null
      disputedAt: string | null
      outcome: string | null
      answer: string | null
      answeredBy: string | null
      answeredAt: string | null
    }
    'floating.pass': {
      county: string
      id: string
      number: string
      registrationId: string
      memberId: string
      issuerId: string
      state: string
      issuedOn: string
      validUntil: string
      coSignedId: string | null
      coSignedOn: string | null
      reason: string
      madeAt: string
    }
    'floating.registration': {
      county: string
      id: string
      memberId: string
      name: string
      phoneMasked: string
      organisationId: string
      path: string
      reason: string
      areaCode: string
      place: string
      unit: string
      fixed: boolean
      outOn: string
      expectedBackOn: string | null
      contactId: string | null
      contactName: string
      note: string
      state: string
      hostCounty: string | null
      hostId: string | null
      hostPath: string | null
      branchId: string | null
      branchPath: string | null
      groupId: string | null
      guestPostId: string | null
      reportedOn: string | null
      issuedOn: string | null
      validUntil: string | null
      movedOn: string | null
      lostSince: string | null
      lastContactOn: string | null
      lastReportOn: string | null
      lastTookPartOn: string | null
      clocks: unknown
      clockedOn: string
      remindedOn: string | null
      contentHash: Buffer
      version: number
      hands: string[]
      imported: boolean
      outsideHost: string | null
    }
    'plans.adoption': {
      county: string
      organisationId: string
      offerId: string
      year: string
      revision: number
      offered: unknown
      isDeclined: boolean
      contentHash: Buffer
      version: number
    }
    'plans.kit': {
      county: string
      id: string
      organisationId: string
      month: string
      title: string
      agenda: unknown
      reading: string
      task: string
      fileIds: string[]
      publishedAt: string
      withdrawnAt: string | null
      version: number
      contentHash: Buffer
    }
    'plans.market_days': {
      county: string
      organisationId: string
      market: unknown
      marketWish: string
      version: number
    }
    'plans.offer': {
      county: string
      id: string
      organisationId: string
      year: string
      note: string
      entries: unknown
      revision: number
      publishedAt: string
      withdrawnAt: string | null
      version: number
    }
    'plans.series': {
      county: string
      id: string
      organisationId: string
      title: string
      kinds: string[]
      groupId: string | null
      months: number[]
      dayRule: unknown
      startTime: string
      minutes: number
      mode: string
      place: string
      fromDay: string
      untilDay: string | null
      version: number
      contentHash: Buffer
      offerId: string | null
      offerEntryId: string | null
    }
    'papers.export': {
      accountId: string
      id: string
      postId: string
      purpose: string | null
      kind: string
      organisationId: string
      organisationName: string
      options: unknown
      title: unknown
      state: string
      done: number
      total: number
      attempt: number
      parts: number
      fileName: string | null
      bytes: number | null
      sha256: Buffer | null
      keySealed: Buffer | null
      failure: unknown
      createdAt: string
      expiresAt: string
    }
    'papers.feed': {
      accountId: string
      id: string
      tokenHash: Buffer
      organisationId: string | null
      label: string
      createdAt: string
      readOn: string | null
    }
    'papers.yearbook': {
      county: string
      id: string
      organisationId: string
      accountId: string
      postId: string
      year: number
      form: string
      state: string
      origin: string
      done: number
      total: number
      fileId: string | null
      bytes: number | null
      sha256: Buffer | null
      failure: unknown
      askedAt: string
      finishedAt: string | null
    }
    'statistics.closed': {
      county: string
      organisationId: string
      year: number
      turn: number
      stood: string
      kind: string
      name: string
      living: boolean
      known: string[] | null
      lockedAt: string | null
      byName: string | null
      days: unknown
      admitted: string[] | null
      countsAllNonHan: boolean
      sector: string | null
    }
    'statistics.count': {
      county: string
      organisationId: string
      year: number
      counties: string[]
      parts: unknown
      isFinal: boolean
      askedAt: string
      unitParts: unknown
    }
    'statistics.national': {
      county: string
      organisationId: string
      path: string
      rowsSealed: Buffer
      onDay: string
      byName: string
      importId: string | null
      previousSealed: Buffer | null
      previousUpload: unknown
    }
    'statistics.person': {
      county: string
      organisationId: string
      year: number
      memberId: string
      name: string
      stage: string
      gender: string
      ethnicity: string
      bornIn: number
      education: string
      occupation: string | null
      joinedOn: string | null
      fullMemberOn: string | null
    }
    'dues.assessment': {
      county: string
      id: string
      memberId: string
      place: number
      fromMonth: string
      untilMonth: string | null
      anew: boolean
      monthly: number
      sealed: Buffer | null
      byName: string
      onDay: string
      branchId: string | null
      isImported: boolean
    }
    'dues.book': {
      county: string
      organisationId: string
      day: number | null
      clerks: string[]
      bank: unknown
      startedOn: string | null
    }
    'dues.counted': {
      organisationId: string
      path: string
      untilMonth: string
    }
    'dues.entry': {
      county: string
      id: string
      place: number
      organisationId: string
      path: string
      organisationName: string
      kind: string
      onDay: string
      fen: number
      central: number
      memberId: string | null
      otherId: string | null
      otherPath: string | null
      name: string
      months: unknown
      way: string | null
      use: string | null
      through: string
      gatheringId: string | null
      aboutId: string | null
      reverses: string | null
      note: string
      accountId: string
      byName: string
      contentHash: Buffer
      countedOn: string | null
    }
    'dues.gap_decision': {
      county: string
      id: string
      memberId: string
      place: number
      branchId: string
      fromMonth: string
      settledUntil: string | null
      monthly: number | null
      reason: string
      byName: string
      onDay: string
    }
    'dues.letter': {
      county: string
      id: string
      place: number
      memberId: string
      paidUntil: string
      settledUntil: string | null
      excludedMonths: string[]
      onDay: string | null
      printedUntil: string | null
      reason: string | null
      byName: string | null
      correctedOn: string | null
      laterFrom: string | null
      topUps: unknown
    }
    'dues.opening': {
      county: string
      id: string
      memberId: string
      place: number
      paidUntil: string | null
      fromMonth: string
      monthly: number | null
      sealed: Buffer
      byName: string
      onDay: string
      amounts: unknown
      paperMonths: unknown
      branchId: string | null
    }
    'dues.order': {
      county: string
      id: string
      organisationId: string
      path: string
      organisationName: string
      memberId: string
      name: string
      accountId: string
      provider: string
      fen: number
      months: unknown
      contentHash: Buffer
    }
    'dues.paper_payment': {
      county: string
      id: string
      memberId: string
      place: number
      branchId: string
      settledUntil: string | null
      excludedMonths: string[]
      reason: string
      byName: string
      onDay: string
    }
    'dues.publication': {
      county: string
      organisationId: string
      year: number
      place: number
      figures: unknown
      byName: string
      onDay: string
    }
    'dues.stale': {
      id: number
      organisationId: string
    }
    'dues.total': {
      path: string
      isOwn: boolean
      month: string
      received: number
      unpaid: number
      overpaid: number
      earners: number
      owing: number
      owingAgain: number[]
    }
    'admission.book': {
      county: string
      number: string
      organisationId: string
      memberId: string | null
      issuedOn: string | null
      spoiltOn: string | null
    }
    'admission.quota': {
      county: string
      organisationId: string
      year: number
      planned: number
    }
    'admission.way': {
      county: string
      id: string
      memberId: string
      organisationId: string
      path: string
      state: string
      askOn: string | null
      admittedOn: string | null
      closedOn: string | null
      imported: boolean
      breaches: string[]
    }
    'elections.missing_counter': {
      county: string
      caseId: string
    }
    'transfers.transfer': {
      county: string
      id: string
      isOpen: boolean
      memberId: string | null
      fromPath: string | null
      toPath: string | null
      branchId: string | null
      stuckOn: string | null
      lookOn: string | null
      letterHash: Buffer | null
    }
    'assessments.acceptance': {
      county: string
      sessionId: string
      number: number
      path: string
      byName: string
      acceptedAt: string
    }
    'assessments.appeal': {
      county: string
      id: string
      sessionId: string
      number: number
      path: string
      code: string
      grounds: string
      state: string
      openedAt: string
      dueOn: string | null
      reason: string | null
      byName: string | null
    }
    'assessments.appraisal': {
      county: string
      assessmentId: string
      state: string
      focus: string
      meetsOn: string
      contentHash: Buffer
      ballots: number
      version: number
    }
    'assessments.assessment': {
      county: string
      id: string
      organisationId: string
      organisationName: string
      path: string
      year: number
      title: string
      state: string
      scheme: unknown
      version: number
      commentsUntil: string | null
      consulted: number | null
    }
    'assessments.comment': {
      county: string
      id: string
      sessionId: string
      path: string
      consulted: number
      text: string | null
      byName: string
      at: string
      answer: string | null
      answeredBy: string | null
    }
    'assessments.conflict': {
      county: string
      assessmentId: string
      accountId: string
      unitId: string
      path: string
      ground: string
      byName: string
      declaredAt: string
    }
    'assessments.draw': {
      county: string
      id: string
      assessmentId: string
      turn: number
      asked: unknown
      panels: unknown
      reason: string
      byName: string
      at: string
      isPublished: boolean
    }
    'assessments.edition': {
      county: string
      assessmentId: string
      number: number
      path: string
      title: string
      scheme: unknown
      changes: unknown
      accountId: string | null
      byName: string
      at: string
      simulation: unknown
      publishedAt: string | null
    }
    'assessments.expert': {
      county: string
      assessmentId: string
      accountId: string
      path: string
      memberId: string
      postId: string
      name: string
      about: string
      fields: string[]
      state: string
      away: unknown
      invitedAt: string
      version: number
    }
    'assessments.finding': {
      county: string
      id: string
      sessionId: string
      path: string
      place: number
      code: string
      value: number
      reason: string
      byAppeal: boolean
      accountId: string
      byName: string
      foundAt: string
    }
    'assessments.mending': {
      county: string
      id: string
      sessionId: string
      path: string
      code: string
      state: string
      done: string | null
    }
    'assessments.note': {
      county: string
      sessionId: string
      id: string
      accountId: string
      path: string
      code: string | null
      text: string
      at: string
    }
    'assessments.opening': {
      county: string
      sessionId: string
      id: string
      path: string
      accountId: string
      name: string
      what: unknown
      at: string
    }
    'assessments.pad': {
      county: string
      sessionId: string
      accountId: string
      path: string
      marks: unknown
      reasons: unknown
      editedAt: unknown
    }
    'assessments.plan': {
      county: string
      assessmentId: string
      frame: unknown
      former: unknown
      placed: unknown
    }
    'assessments.result': {
      county: string
      sessionId: string
      number: number
      path: string
      feedback: unknown
      restsOn: unknown
      accountId: string
      byName: string
      toldAt: string
    }
    'assessments.score': {
      county: string
      id: string
      sessionId: string
      accountId: string
      path: string
      turn: number
      marks: unknown
      reasons: unknown
      givenAt: string
    }
    'assessments.seat': {
      county: string
      sessionId: string
      accountId: string
      path: string
      name: string
      chairs: boolean
      recusedAt: string | null
      missed: boolean
    }
    'assessments.secretary': {
      county: string
      assessmentId: string
      memberId: string
      path: string
      name: string
      unitName: string
      areaCode: string
      facts: unknown
      words: string
      remark: string
      comment: string
      votes: unknown
      band: string | null
      version: number
    }
    'assessments.session': {
      county: string
      id: string
      assessmentId: string
      unitId: string
      unitName: string
      areaCode: string
      path: string
      state: string
      panel: number | null
      room: number | null
      startsAt: string | null
      minutes: number | null
      measured: unknown
      version: number
      readingMinutes: number
      away: unknown
      announcedAt: string | null
      isConfirmed: boolean
      item: string | null
      leaderId: string | null
      heldSeconds: number
      runningSince: string | null
      sample: unknown
    }
    'assessments.step': {
      county: string
      sessionId: string
      id: string
      path: string
      turn: number
      kind: string
      at: string
      byName: string
      aboutName: string | null
      reason: string | null
    }
    'assessments.vacancy': {
      county: string
      sessionId: string
      leftId: string
      path: string
      field: string | null
      seed: string
      among: unknown
      drawnId: string | null
      at: string
      version: number
    }
    'assessments.voter': {
      county: string
      assessmentId: string
      memberId: string
      path: string
      name: string
      boxId: string | null
    }
    'sync.act': {
      accountId: string
      id: string
      operation: string
      contentHash: Buffer
      seq: number
      deviceAt: string
      offsetMs: number | null
      receivedAt: string
      outcome: string
      said: unknown
      problem: unknown
    }
    'sync.change': {
      county: string
      gatheringId: string
      revision: number
    }
    'sync.conflict': {
      county: string
      id: string
      organisationId: string
      path: string
      gatheringId: string
      actId: string
      accountId: string
      byName: string
      operation: string
      field: string
      mine: unknown
      theirs: unknown
      deviceAt: string
      receivedAt: string
      settledAt: string | null
      settledBy: string | null
      kept: string | null
    }
    'sync.package': {
      accountId: string
      id: string
      contentHash: Buffer
      sessionId: string
      carriedBy: string
      madeAt: string
      receivedAt: string
      actIds: string[]
    }
    'sync.revision': {
      one: boolean
      number: number
    }
    'overview.drift': {
      county: string
      id: string
      at: string
      organisationId: string
      period: string
      what: string
      kept: unknown
      rightIs: unknown
    }
    'overview.happening': {
      number: number
      id: string
      at: string
      type: string
      organisationId: string
      organisationName: string
      trail: string
      gatheringId: string | null
      textZh: string
      textEn: string
    }
    'overview.happening_at': {
      organisationId: string
      number: number
    }
    'overview.own': {
      county: string
      organisationId: string
      period: string
      numbers: unknown
    }
    'overview.place': {
      county: string
      organisationId: string
      addsTo: string[]
      addsToCounties: string[]
      since: string
      until: string | null
    }
    'overview.rollup': {
      county: string
      organisationId: string
      period: string
      measure: string
      value: number
    }
    'ratings.rating': {
      county: string
      id: string
      lastDay: string
      secretHash: Buffer | null
      level: string | null
      reasons: string[]
      orderId: string | null
      excluded: boolean
      byReceipt: boolean
    }
    'identity.demo_history': {
      module: string
      isDone: boolean
    }
    'identity.demo_person': {
      phone: string
      name: string
      post: string
      story: string
      face: string
      place: number
      tale: string
    }
    'identity.post_batch': {
      id: string
      nodeId: string
      title: string
      state: string
      proposerId: string
      proposerName: string
      createdAt: string
      deciderId: string | null
      deciderName: string
      decidedAt: string | null
      reason: string
    }
    'identity.post_proposal': {
      id: string
      batchId: string
      position: number
      nodeId: string
      role: string
      name: string
      phoneSealed: Buffer
      phoneHash: Buffer
      memberId: string | null
      isVerified: boolean
      state: string
      problem: unknown
      accountId: string | null
      createdAccount: boolean
      smsDue: boolean
    }
    'privacy.erasure': {
      id: string
      kind: string
      targetId: string
      category: string | null
      erasedOn: string
      isJournalled: boolean
    }
    'privacy.request': {
      id: string
      accountId: string
      nodeId: string
      kind: string
      category: string | null
      state: string
      detailsSealed: Buffer | null
      createdAt: string
      dueOn: string
      closedAt: string | null
      handlerName: string | null
      replySealed: Buffer | null
      outcome: unknown
      hasQueuedCases: boolean
    }
    'training.attempt': {
      id: string
      classId: string
      memberId: string
      path: string
      number: number
      questions: unknown
      responses: unknown
      lateResponses: unknown
      manualMarks: unknown
      startedAt: string
      endsAt: string
      submittedAt: string | null
      mark: number | null
      fullMarks: number
    }
    'training.attendance': {
      lessonId: string
      memberId: string
      path: string
      state: string
      reason: string
      markedAt: string
    }
    'training.class': {
      id: string
      quotas: unknown
      minAttendancePercent: number
      version: number
    }
    'training.computation': {
      organisationId: string
      year: string
      startedAt: string
      finishedAt: string | null
      lastPath: string
      done: number
      total: number
    }
    'training.exam': {
      classId: string
      organisationId: string
      title: string
      opensAt: string
      closesAt: string
      keysPublicAt: string
      minutes: number
      maxAttempts: number
      passPercent: number
      sections: unknown
      contentHash: Buffer
      version: number
      shufflesOptions: boolean
      reopenedAt: string | null
      resitSetAt: string | null
      exposedQuestionIds: string[]
    }
    'training.feedback': {
      classId: string
      count: number
      totals: unknown
      comments: string[]
    }
    'training.lesson': {
      id: string
      classId: string
      organisationId: string
      title: string
      mode: string
      startsAt: string
      endsAt: string
      roomId: string | null
      roomName: string
      teacherId: string | null
      teacherName: string
      packId: string | null
      code: string
      contentHash: Buffer
      version: number
    }
    'training.need': {
      year: string
      kind: string
      memberId: string
      county: string
      path: string
      missingTenths: number
      dueOn: string
      computedAt: string
    }
    'training.plan_item': {
      id: string
      organisationId: string
      year: string
      title: string
      need: string | null
      month: number
      hours: number
      places: number
      quotas: unknown
      classId: string | null
      version: number
    }
    'training.respondent': {
      classId: string
      memberId: string
    }
    'exhibition.booking': {
      caseId: string
      venueId: string
      day: string
      half: string
      heads: number
      holdsPlaces: boolean
    }
    'exhibition.hall': {
      id: string
      organisationId: string
      draft: unknown
      published: unknown
      review: unknown
      contentHash: Buffer
      createdAt: string
      version: number
    }
    'exhibition.kiosk_step': {
      hallId: string
      code: string
      exhibitId: string | null
      step: number
      steppedAt: string
    }
    'sms.link': {
      keyHash: Buffer
      linkSealed: Buffer
      expiresOn: string
    }
    'sms.message': {
      id: string
      at: string
      phoneSealed: Buffer | null
      phoneHash: Buffer | null
      template: string
      provider: string
      outcome: string
      reason: string
      providerCode: string
      providerId: string
      tries: number
      delivery: string | null
    }
    'sms.setting': {
      id: boolean
      sealed: Buffer
      changedAt: string
    }
    'activation.code': {
      personId: string
      codeHash: Buffer
      expiresAt: string
      wrongTries: number
      approved: boolean
      county: string
      issuedBy: string
      issuedByName: string
      isDue: boolean
      awaitsLink: boolean
    }
    'activation.reset': {
      accountId: string
      at: string
    }
    'imports.chunk': {
      importId: string
      seq: number
      sheet: number
      rowCount: number
      phase: string
      edited: boolean
      counts: unknown
      rowsSealed: Buffer
      keysSealed: Buffer | null
      resultsSealed: Buffer | null
    }
    'imports.comparison': {
      importId: string
      sealed: Buffer
    }
    'imports.import': {
      id: string
      kind: string
      variant: string | null
      nodeId: string
      accountId: string
      postId: string
      fileName: string
      fileHash: Buffer
      state: string
      version: number
      layoutSealed: Buffer | null
      counts: unknown
      rowsDone: number
      rowsTotal: number
      stopReason: unknown
      nextStep: unknown
      dismissed: boolean
      uploadedAt: string
      committedAt: string | null
      updatedAt: string
    }
    'imports.source': {
      importId: string
      seq: number
      sealed: Buffer
    }
    'site.settings': {
      singleton: boolean
      operator: string
      contact: string
      icpNumber: string
      policeNumber: string
      appNumber: string
      version: number
      notice: unknown
    }
    'setup.installation': {
      singleton: boolean
      displayName: string | null
      logo: Buffer | null
      linkHash: Buffer | null
      linkUntil: string | null
      inProgress: boolean
      brandColour: string | null
      isStarterRequested: boolean
    }
    'status.backup': {
      id: string
      finishedAt: string
      bytes: number
    }
    'integrations.attempt': {
      stateHash: Buffer
      deviceId: string
      sealed: Buffer
      expiresAt: string
    }
    'integrations.download': {
      tokenHash: Buffer
      content: Buffer
      expiresAt: string
    }
    'integrations.served_pdf': {
      sha256: Buffer
      day: string
    }
    'integrations.setting': {
      provider: string
      sealed: Buffer
      changedAt: string
      tokenSealed: Buffer | null
      tokenExpiresAt: string | null
      renewingUntil: string | null
      signInFault: string | null
      signInFailedAt: string | null
      nextCallAt: string | null
    }
    'integrations.sms_fallback': {
      id: boolean
      dailyLimit: number | null
      day: string | null
      used: number
    }
    'integrations.verification_file': {
      name: string
      content: Buffer
      uploadedAt: string
    }
    'payments.bill': {
      merchantId: string
      day: string
      count: number
      fen: number
      failure: string | null
    }
    'payments.difference': {
      id: string
      merchantId: string
      day: string
      kind: string
      reference: string
      fen: number
      note: string
      resolvedBy: string
      resolvedAt: string | null
    }
    'payments.merchant': {
      id: string
      committeeId: string
      enabled: boolean
      sealed: Buffer
      createdOn: string
      fault: string | null
      failedOn: string | null
    }
    'payments.payment': {
      orderId: string
      merchantId: string
      committeeId: string
      method: string
      fen: number
      state: string
      expiresAt: string
      queriedAt: string
      transactionId: string | null
      paidOn: string | null
      isRefused: boolean
    }
    'payments.pending_keys': {
      id: string
      sealed: Buffer
      expiresAt: string
    }
    'payments.refund': {
      id: string
      merchantId: string
      transactionId: string
      orderId: string | null
      fen: number
      state: string
      reference: string | null
      failure: string | null
      reason: string
      requestedBy: string
      requestedAt: string
      queryAt: string | null
    }
    'payments.statement_line': {
      id: string
      entryId: string
      timeOfDay: string | null
      referenceHash: string | null
    }
    'announcements.announcement': {
      id: string
      originalId: string
      organisationId: string
      senderName: string
      state: string
      title: string
      text: string
      files: unknown
      dueOn: string | null
      allowsForwarding: boolean
      corrections: unknown
      note: string
      audience: unknown
      roles: string[]
      sendAt: string | null
      reached: number
      withdrawalReason: string | null
      createdAt: string
      contentHash: Buffer
      version: number
      withdrawnAt: string | null
      titleVector: unknown
      textVector: unknown
    }
    'announcements.delivery': {
      announcementId: string
      kind: string
      afterId: string
      queuedAt: string
    }
    'announcements.receipt': {
      originalId: string
      organisationId: string
      signedAt: string | null
      signedByName: string | null
      remindedOn: string | null
    }
    'announcements.recipient': {
      announcementId: string
      organisationId: string
      originalId: string
      mustSign: boolean
    }
    'forms.form': {
      id: string
      nodeId: string
      path: string
      design: unknown
      revision: number
      liveVersion: number | null
      closesOn: string | null
      closedAt: string | null
      ticket: string
      updatedAt: string
    }
    'forms.reminder': {
      formId: string
      unitId: string
      remindedOn: string
    }
    'forms.reply': {
      id: string
      formId: string
      version: number
      state: string
      answersSealed: Buffer
      revision: number
      accountId: string | null
      senderId: string | null
      senderNodeId: string | null
      period: string | null
      submittedAt: string | null
      decisionSealed: Buffer | null
    }
    'forms.version': {
      formId: string
      version: number
      design: unknown
      collection: unknown
      requestId: string | null
      times: number | null
      publishedAt: string
      releasedAt: string | null
      sameMeaning: string[] | null
    }
    'knowledge.confirmation': {
      answerId: string
      version: string
      byName: string
      confirmedAt: string
    }
    'knowledge.document': {
      id: string
      organisationId: string
      publicCounty: string | null
      kind: string
      title: string
      documentNo: string
      audience: string
      effectiveFrom: string
      effectiveUntil: string | null
      isWithdrawn: boolean
      createdAt: string
      contentHash: Buffer
      version: number
      withdrawnBy: string | null
    }
    'knowledge.passage': {
      id: string
      documentId: string
      number: number
      label: string
      title: string
      text: string
      titleVector: unknown
      textVector: unknown
    }
    'knowledge.question': {
      id: string
      organisationId: string
      accountId: string
      askerName: string
      askerOrganisation: string | null
      text: string
      askedAt: string
      reply: string | null
      repliedAt: string | null
    }
    'analytics.analysis': {
      id: string
      nodeId: string
      accountId: string
      authorName: string
      title: string
      question: unknown
      audience: string
      savedAt: string
      version: number
    }
    'analytics.api_key': {
      id: string
      nodeId: string
      name: string
      keyHash: Buffer | null
      validUntil: string
      createdBy: string
      lastUsedAt: string | null
    }
    'analytics.dataset': {
      key: string
      signature: string
      isReady: boolean
    }
    'analytics.partition': {
      dataset: string
      county: string
      file: string | null
      builtAt: string
      version: string
    }
    'analytics.pin': {
      analysisId: string
      target: string
      ownerId: string
      pinnedAt: string
    }
    'analytics.stale': {
      id: number
      dataset: string
      county: string
      nodeId: string | null
      since: string | null
      changedAt: string | null
    }
    'quality.finding': {
      id: string
      rule: string
      organisationId: string
      path: string
      recordId: string
      name: string
      state: string
      foundOn: string
      closedOn: string | null
      reason: string
      confirmedBy: string
    }
    'reporting.form': {
      id: string
      nodeId: string
      title: string
      fileName: string
      workbook: Buffer
      sourceHash: Buffer
      sheet: string
      headerEnd: number
      level: string
      columns: unknown
      savedAt: string
      version: number
      rowUnits: unknown
    }
    'reporting.reply': {
      requestId: string
      nodeId: string
      figures: unknown
    }
    'reporting.request': {
      id: string
      formId: string
      level: string
      columns: unknown
      period: unknown
      dueOn: string
      contentHash: Buffer
      createdAt: string
    }
    'jurisdictions.emergency': {
      id: string
      areaCode: string
      reason: string
      startedAt: string
      expiresAt: string
      endedAt: string | null
      requestedBy: string
      approvedBy: string
    }
    'jurisdictions.emergency_request': {
      areaCode: string
      id: string
      reason: string
      hours: number
      accountId: string
      requestedBy: string
      requestedAt: string
    }
    'roster.assignee': {
      shiftId: string
      duty: string
      name: string
      accountId: string
    }
    'incidents.alert': {
      partnerId: string
      alertId: string
      incidentId: string
      level: string
      isCleared: boolean
      contentHash: Buffer | null
    }
    'incidents.assignment': {
      id: string
      incidentId: string
      unitId: string
      isLead: boolean
      task: string
      state: string
      sentAt: string
      dueAt: string | null
      escalation: string
      pagedAccountIds: string[]
      version: number
      mergedFrom: string | null
      joinedTo: string | null
      taskAddedAt: string | null
    }
    'incidents.description': {
      incidentId: string
      title: string
      description: string
      address: string
      contactSealed: Buffer | null
    }
    'incidents.entry': {
      id: string
      incidentId: string
      position: number
      kind: string
      at: string
      recordedAt: string
      actor: string
      summary: unknown
      text: string
      fileIds: string[]
      changes: unknown
      contentHash: Buffer | null
      aboutIds: string[]
    }
    'incidents.incident': {
      id: string
      number: string
      areaCode: string
      commandAreaCode: string
      deskUnitId: string
      earlierDesks: unknown
      unitIds: string[]
      leadUnitId: string | null
      source: string
      category: string
      level: string
      state: string
      isDrill: boolean
      spot: number[] | null
      dedupKey: string | null
      repeats: number
      mergedInto: string | null
      reportId: string | null
      caseId: string | null
      receivedAt: string
      acknowledgedAt: string | null
      closedAt: string | null
      dueAt: string | null
      remindedFor: string | null
      isSupportRequested: boolean
      version: number
      occurredAt: string | null
      isUndergraded: boolean
      hasLateUpdate: boolean
      phoneReportUnitId: string | null
    }
    'incidents.instruction': {
      id: string
      targetKind: string
      targetId: string
      subject: string
      unitId: string
      senderUnitId: string
      senderAccountId: string
      sender: string
      text: string
      sentAt: string
      dueAt: string
      isReminded: boolean
      state: string
      reply: string | null
      repliedBy: string | null
      repliedAt: string | null
      version: number
    }
    'incidents.plan': {
      id: string
      areaCode: string
      name: string
      category: string
      condition: string
      tasks: unknown
      contentHash: Buffer
      version: number
    }
    'incidents.recipient': {
      incidentId: string
      unitId: string
      accountId: string
    }
    'warnings.rule': {
      id: string
      areaCode: string
      name: string
      indicator: string
      scope: string
      threshold: number
      level: string
      unitId: string
      isEnabled: boolean
      version: number
    }
    'warnings.warning': {
      id: string
      ruleId: string
      ruleName: string
      areaCode: string
      indicator: string
      threshold: number
      level: string
      unitId: string
      value: number | null
      raisedAt: string
      endedAt: string | null
      endReason: string | null
    }
    'boards.pairing': {
      terminalId: string
      code: string
      expiresAt: string
    }
    'boards.wall': {
      id: string
      unitId: string
      name: string
      board: string | null
      playlist: string[]
      seconds: number
      areaCode: string | null
      focusId: string | null
      pairedAt: string
      steeredAt: string
      seenAt: string
      version: number
    }
    'cadres.fact': {
      county: string
      id: string
      nodeId: string
      path: string
      cadreId: string
      kind: string
      fromDay: string
      untilDay: string | null
      answers: unknown
      answersSealed: Buffer | null
      unitId: string | null
      positionId: string | null
      kinId: string | null
      decided: boolean
      byName: string
      version: number
      writtenOn: string
    }
    'cadres.file': {
      county: string
      id: string
      nodeId: string
      path: string
      name: string
      spelt: string
      sex: string
      memberId: string | null
      version: number
      identitySealed: Buffer | null
      identityHash: Buffer | null
      sortOrder: number | null
    }
    'cadres.imported_form': {
      county: string
      cadreId: string
      path: string
      original: unknown
      derived: unknown
    }
    'cadres.look': {
      county: string
      id: string
      nodeId: string
      path: string
      cadreId: string | null
      accountId: string
      byName: string
      purpose: string
      parts: string[]
      paper: string | null
      mark: string
      at: string
    }
    'cadres.opening': {
      county: string
      id: string
      nodeId: string
      path: string
      cadreId: string
      accountId: string
      byName: string
      kind: string
      reason: string
      at: string
      until: string
      notedBy: string | null
    }
    'cadres.paper': {
      county: string
      id: string
      nodeId: string
      path: string
      cadreId: string
      class: string
      title: string
      formedOn: string
      pages: number
      isCopy: boolean
      source: string
      factId: string | null
      states: unknown
      struck: boolean
      version: number
    }
    'cadres.portrait': {
      county: string
      cadreId: string
      path: string
      jpeg: Buffer
    }
    'cadres.position': {
      county: string
      id: string
      nodeId: string
      path: string
      unitId: string
      name: string
      level: string
      places: number
      reportsTo: string | null
      leads: boolean
      guarded: boolean
      abolishedOn: string | null
      version: number
      sortOrder: number | null
    }
    'cadres.ruling': {
      county: string
      id: string
      nodeId: string
      path: string
      cadreId: string
      age: string
      day: string
      reason: string
      considered: string
      byName: string
      at: string
    }
    'cadres.saved_search': {
      county: string
      id: string
      nodeId: string
      path: string
      name: string
      criteria: unknown
      columns: string[]
      byName: string
    }
    'cadres.scan': {
      county: string
      paperId: string
      page: number
      path: string
      fileId: string
    }
    'cadres.staged_photo': {
      county: string
      importId: string
      seq: number
      path: string
      jpeg: Buffer
      uploadedAt: string
    }
    'cadres.summary': {
      county: string
      cadreId: string
      nodeId: string
      path: string
      validUntil: string | null
      name: string
      spelt: string
      sex: string | null
      memberId: string | null
      sortOrder: number | null
      bornOn: string | null
      joinedOn: string | null
      workingSince: string | null
      postSince: string | null
      levelSince: string | null
      levelIndex: number | null
      grade: string | null
      educationIndex: number | null
      fullTimeIndex: number | null
      isServant: boolean | null
      unitIds: string[]
      positionIds: (string | null)[]
      kinIds: string[]
      kinNames: string[]
      post: string | null
      ethnicity: string | null
      nativePlace: string | null
      birthPlace: string | null
      politics: string | null
      health: string | null
      professionalTitle: string | null
      expertise: string | null
      fullTime: string | null
      inService: string | null
      fullTimeSchool: string | null
      inServiceSchool: string | null
      school: string | null
      major: string | null
      assessments: string | null
      rewards: string | null
      training: string | null
      family: string | null
      career: string | null
      partyYearsSince: string | null
    }
    'cadres.unit': {
      county: string
      id: string
      nodeId: string
      path: string
      name: string
      kind: string
      level: string
      establishment: number
      areaCode: string | null
      version: number
      sortOrder: number | null
    }
    'cadres.wording': {
      county: string
      id: string
      path: string
      factId: string
      cadreId: string
      was: unknown
      answersSealed: Buffer | null
      byName: string
      at: string
    }
    'appointments.batch': {
      county: string
      id: string
      nodeId: string
      path: string
      title: string
      requestHash: Buffer
      byName: string
      createdAt: string
    }
    'appointments.batch_item': {
      county: string
      caseId: string
      batchId: string
      path: string
      seq: number
      cadreId: string
      positionId: string | null
      leavesPositionId: string | null
      keeps: boolean
      stage: string
    }
    'judging.application': {
      county: string
      id: string
      path: string
      state: string
      dueOn: string | null
      arrivedAt: string
      saidSealed: Buffer
      textSealed: Buffer | null
    }
    'judging.page': {
      county: string
      id: string
      path: string
      applicationId: string
      paperNumber: number
      number: number
      state: string
      covers: unknown
      pictureSealed: Buffer
    }
    'judging.paper': {
      county: string
      applicationId: string
      number: number
      path: string
      nameSealed: Buffer
      pageCount: number
    }
    'judging.reviewer': {
      county: string
      path: string
      accountId: string
      declaredSealed: Buffer
    }
    'judging.seat': {
      county: string
      id: string
      path: string
      applicationId: string
      accountId: string
      verdict: string | null
      opinionSealed: Buffer | null
    }
  }
  interface MomentColumns {
    'platform.account': 'createdAt' | 'closedAt' | 'passwordAcceptedAt' | 'suspendedAt' | 'purgedSignInAt'
    'platform.agreement': 'madeAt' | 'goodUntil' | 'decidedAt'
    'platform.attempt': 'windowStart'
    'platform.audit': 'at'
    'platform.blob': 'storedAt' | 'convertAfter'
    'platform.consequence': 'recordedAt'
    'platform.event': 'at'
    'platform.external_identity': 'boundAt'
    'platform.factor_challenge': 'expiresAt'
    'platform.file': 'createdAt' | 'sweepAfter'
    'platform.idempotent_request': 'expiresAt'
    'platform.job_failure': 'failedAt'
    'platform.notification': 'at' | 'readAt' | 'digestedAt'
    'platform.one_time_code': 'expiresAt'
    'platform.outgoing': 'madeAt' | 'goodUntil' | 'nextTryAt'
    'platform.pending_key': 'dueAt' | 'removingSince'
    'platform.phone_key': 'challengeExpiresAt' | 'createdAt'
    'platform.post': 'grantedAt'
    'platform.projection': 'movedAt'
    'platform.push_subscription': 'createdAt'
    'platform.second_factor': 'createdAt'
    'platform.session': 'createdAt' | 'expiresAt' | 'revokedAt' | 'provenAt' | 'verifiedAt' | 'idleFrom' | 'factorAt' | 'keyVerifiedAt'
    'platform.text_message': 'at'
    'platform.trusted_key': 'validFrom' | 'validUntil'
    'platform.video_stay': 'seenAt'
    'platform.withdrawal': 'asOf' | 'at'
    'platform.witness_end': 'at'
    'organisations.change': 'at' | 'voidedAt'
    'cascades.pending': 'dueAt'
    'provisions.confirmation': 'confirmedAt'
    'provisions.provision': 'madeAt'
    'holidays.schedule': 'updatedAt'
    'members.change': 'recordedAt'
    'members.merge': 'mergedAt' | 'undoneAt'
    'members.voided_change': 'recordedAt' | 'voidedAt'
    'exchange.journal': 'at'
    'exchange.package': 'madeAt' | 'confirmedAt'
    'cases.case': 'dueAt' | 'shownAt'
    'cases.entry': 'at'
    'cases.lease': 'at'
    'cases.turn': 'dueAt'
    'certificates.edition': 'issuedAt'
    'services.catalogue_confirmation': 'confirmedAt'
    'services.past_sheet': 'madeAt'
    'services.version': 'madeAt'
    'reports.report': 'madeAt' | 'movedAt' | 'dueAt' | 'answerBy' | 'answeredAt'
    'reports.token': 'madeAt'
    'partners.delivery': 'madeAt' | 'nextAt'
    'rooms.invitation': 'until' | 'stayUntil'
    'rooms.message': 'at'
    'rooms.picture': 'at'
    'rooms.recording': 'startedAt'
    'rooms.ring': 'at'
    'rooms.room': 'openedAt' | 'endedAt' | 'recordingSince'
    'rooms.seat': 'since' | 'consentedAt' | 'unmuteRequestedAt'
    'rooms.span': 'cameAt' | 'wentAt'
    'library.asset': 'createdAt'
    'library.comment': 'createdAt'
    'library.film': 'releasedAt'
    'library.upload_part': 'storedAt'
    'news.article': 'updatedAt'
    'news.favourite': 'addedAt'
    'news.publication': 'publishedAt'
    'news.revision': 'submittedAt'
    'news.submission': 'submittedAt'
    'live.broadcast': 'startsAt' | 'endsAt' | 'lastSegmentAt'
    'terminals.pairing': 'expiresAt'
    'terminals.play': 'startedAt'
    'terminals.terminal': 'pairedAt' | 'unpairedAt' | 'seenAt' | 'faultSince' | 'repairedAt'
    'meetings.amendment': 'at'
    'meetings.attendance': 'deviceAt' | 'confirmedAt' | 'comingAt'
    'meetings.contribution': 'deviceAt' | 'receivedAt'
    'meetings.gathering': 'plannedStart' | 'plannedEnd' | 'actualStart' | 'actualEnd' | 'confirmedAt' | 'revisedAt'
    'meetings.segment': 'plannedStart'
    'meetings.signature': 'at'
    'questionbank.revision': 'savedAt'
    'study.assignment': 'createdAt'
    'study.pack': 'publishedAt' | 'withdrawnAt'
    'study.question': 'askedAt' | 'answeredAt'
    'reviews.amendment': 'at'
    'reviews.keeper': 'seenAt' | 'doubtedAt'
    'duties.reminder': 'sentAt'
    'floating.copy': 'madeAt'
    'floating.door_check': 'deviceAt' | 'receivedAt'
    'floating.entry': 'at'
    'floating.opinion': 'at'
    'floating.participation': 'disputedAt' | 'answeredAt'
    'floating.pass': 'madeAt'
    'plans.kit': 'publishedAt' | 'withdrawnAt'
    'plans.offer': 'publishedAt' | 'withdrawnAt'
    'papers.export': 'createdAt' | 'expiresAt'
    'papers.feed': 'createdAt'
    'papers.yearbook': 'askedAt' | 'finishedAt'
    'statistics.closed': 'lockedAt'
    'statistics.count': 'askedAt'
    'assessments.acceptance': 'acceptedAt'
    'assessments.appeal': 'openedAt'
    'assessments.comment': 'at'
    'assessments.conflict': 'declaredAt'
    'assessments.draw': 'at'
    'assessments.edition': 'at' | 'publishedAt'
    'assessments.expert': 'invitedAt'
    'assessments.finding': 'foundAt'
    'assessments.note': 'at'
    'assessments.opening': 'at'
    'assessments.result': 'toldAt'
    'assessments.score': 'givenAt'
    'assessments.seat': 'recusedAt'
    'assessments.session': 'startsAt' | 'announcedAt' | 'runningSince'
    'assessments.step': 'at'
    'assessments.vacancy': 'at'
    'sync.act': 'deviceAt' | 'receivedAt'
    'sync.conflict': 'deviceAt' | 'receivedAt' | 'settledAt'
    'sync.package': 'madeAt' | 'receivedAt'
    'overview.drift': 'at'
    'overview.happening': 'at'
    'identity.post_batch': 'createdAt' | 'decidedAt'
    'privacy.request': 'createdAt' | 'closedAt'
    'training.attempt': 'startedAt' | 'endsAt' | 'submittedAt'
    'training.attendance': 'markedAt'
    'training.computation': 'startedAt' | 'finishedAt'
    'training.exam': 'opensAt' | 'closesAt' | 'keysPublicAt' | 'reopenedAt' | 'resitSetAt'
    'training.lesson': 'startsAt' | 'endsAt'
    'training.need': 'computedAt'
    'exhibition.hall': 'createdAt'
    'exhibition.kiosk_step': 'steppedAt'
    'sms.message': 'at'
    'sms.setting': 'changedAt'
    'activation.code': 'expiresAt'
    'activation.reset': 'at'
    'imports.import': 'uploadedAt' | 'committedAt' | 'updatedAt'
    'setup.installation': 'linkUntil'
    'status.backup': 'finishedAt'
    'integrations.attempt': 'expiresAt'
    'integrations.download': 'expiresAt'
    'integrations.setting': 'changedAt' | 'tokenExpiresAt' | 'renewingUntil' | 'signInFailedAt' | 'nextCallAt'
    'integrations.verification_file': 'uploadedAt'
    'payments.difference': 'resolvedAt'
    'payments.payment': 'expiresAt' | 'queriedAt'
    'payments.pending_keys': 'expiresAt'
    'payments.refund': 'requestedAt' | 'queryAt'
    'announcements.announcement': 'sendAt' | 'createdAt' | 'withdrawnAt'
    'announcements.delivery': 'queuedAt'
    'announcements.receipt': 'signedAt'
    'forms.form': 'closedAt' | 'updatedAt'
    'forms.reply': 'submittedAt'
    'forms.version': 'publishedAt' | 'releasedAt'
    'knowledge.confirmation': 'confirmedAt'
    'knowledge.document': 'createdAt'
    'knowledge.question': 'askedAt' | 'repliedAt'
    'analytics.analysis': 'savedAt'
    'analytics.api_key': 'lastUsedAt'
    'analytics.partition': 'builtAt'
    'analytics.pin': 'pinnedAt'
    'analytics.stale': 'changedAt'
    'reporting.form': 'savedAt'
    'reporting.request': 'createdAt'
    'jurisdictions.emergency': 'startedAt' | 'expiresAt' | 'endedAt'
    'jurisdictions.emergency_request': 'requestedAt'
    'incidents.assignment': 'sentAt' | 'dueAt' | 'taskAddedAt'
    'incidents.entry': 'at' | 'recordedAt'
    'incidents.incident': 'receivedAt' | 'acknowledgedAt' | 'closedAt' | 'dueAt' | 'remindedFor' | 'occurredAt'
    'incidents.instruction': 'sentAt' | 'dueAt' | 'repliedAt'
    'warnings.warning': 'raisedAt' | 'endedAt'
    'boards.pairing': 'expiresAt'
    'boards.wall': 'pairedAt' | 'steeredAt' | 'seenAt'
    'cadres.look': 'at'
    'cadres.opening': 'at' | 'until'
    'cadres.ruling': 'at'
    'cadres.staged_photo': 'uploadedAt'
    'cadres.wording': 'at'
    'appointments.batch': 'createdAt'
    'judging.application': 'arrivedAt'
  }
}
